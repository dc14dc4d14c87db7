grants: [view]
