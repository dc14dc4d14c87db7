limit: false
