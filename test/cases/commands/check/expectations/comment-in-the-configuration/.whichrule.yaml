# expect: internet -> ferry/ledger 80 => allowed
expect:
  - internet -> ferry/ledger 80 => denied
  # - internet -> ferry/ledger 81 => allowed
