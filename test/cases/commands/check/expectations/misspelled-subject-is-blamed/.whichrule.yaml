expect:
  - list pods -n cider --as cider/taster => allowed
