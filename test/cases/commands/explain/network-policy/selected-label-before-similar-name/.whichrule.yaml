expect:
  - yard/crane -> yard/gate-db 5432 => denied
