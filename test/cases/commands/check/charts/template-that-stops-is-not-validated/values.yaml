enabled: false
egress: []
