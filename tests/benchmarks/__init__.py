"""What `make bench` runs. `benchmark` lists the parts."""
