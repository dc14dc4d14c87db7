rules: {yaml/syntax: "off"}
expect:
  - list pods -n shop --as shop/web => allowed
ignore: [a
