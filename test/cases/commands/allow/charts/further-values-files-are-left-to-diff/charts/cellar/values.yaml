users: []
