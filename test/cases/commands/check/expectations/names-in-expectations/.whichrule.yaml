expect:
  - dairy/tourz -> dairy/cellar 5432 => denied
  - list secrets -n dairy --as dairy/churn => denied
  - dairy/(app=guest) -> dairy/cellar 5432 => denied
  - internet -> dairy/cellar 5432 => denied
  - dairy/churn -> milk.example.com 443 => allowed
  - dairy/churn -> dns => allowed
