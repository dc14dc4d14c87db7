expect:
  - (fleet=eastern)/(app=other) -> ferry/ledger 80 => denied
  - (fleet=west)/(app=other) -> ferry/ledger 7000 => denied
  - (fleet=easten)/(app=other) -> ferry/ledger 7000 => denied
