resolvers: []
