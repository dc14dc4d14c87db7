vault: true
