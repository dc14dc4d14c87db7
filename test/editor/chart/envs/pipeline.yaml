version: 2
jobs: []
