name: Whichrule
on: [push]
jobs: {}
