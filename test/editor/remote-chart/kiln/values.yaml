verbs: [get]
