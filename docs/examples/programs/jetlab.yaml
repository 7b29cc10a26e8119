# Small programs for `jetlab try`: five that are right, and ten with a mistake that people make.
jetlab: project
name: programs
design: design.yaml
