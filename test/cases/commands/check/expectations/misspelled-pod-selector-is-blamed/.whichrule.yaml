expect:
  - cider/mill -> cider/cellar 80 => allowed
