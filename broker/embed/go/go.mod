module jetlab/cluster

go 1.27
