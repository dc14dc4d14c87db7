expect:
  - list pods -n shop --as shop/web => allowed
