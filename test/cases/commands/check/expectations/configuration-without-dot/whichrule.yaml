expect:
  - internet -> ferry/ledger 80 => allowed
