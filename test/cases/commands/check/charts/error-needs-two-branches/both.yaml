neighbors: true
