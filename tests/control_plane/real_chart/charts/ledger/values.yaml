enabled: true
account: ledger
password: old
