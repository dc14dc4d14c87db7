expect:
  - dairy/churn -> dairy/cellar 5433 => allowed
