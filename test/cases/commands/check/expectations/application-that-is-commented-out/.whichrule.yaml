expect:
  - press/crusher -> press/barrel 8080 => allowed
