users: [ines]
