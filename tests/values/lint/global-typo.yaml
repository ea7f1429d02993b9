# no chart of the release reads this key
# want: values-unknown-key 4
global:
  highAvailability: true
