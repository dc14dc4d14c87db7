expect:
  - yard/sheds -> yard/shed 8080 => allowed
