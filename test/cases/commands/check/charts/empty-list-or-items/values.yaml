read: false
