zones: [north]
