module example.com/orders

go 1.27

require jetlab/cluster v0.0.0

replace jetlab/cluster => ../../../broker/embed/go
