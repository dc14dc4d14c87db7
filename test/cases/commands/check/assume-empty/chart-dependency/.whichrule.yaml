assumeEmpty: [dependency cache of chart panel]
