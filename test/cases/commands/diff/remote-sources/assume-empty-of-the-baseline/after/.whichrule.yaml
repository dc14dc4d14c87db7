assumeEmpty: []
