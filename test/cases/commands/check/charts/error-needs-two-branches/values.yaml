office: true
neighbors: false
