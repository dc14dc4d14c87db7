expect:
  - internet -> shop/* 80 => denied
