expect:
  - shop/web -> shop/db 5432 => allowed
  - shop/reports -> shop/db 5432 => denied
  - list secrets -n shop --as shop/web => denied
