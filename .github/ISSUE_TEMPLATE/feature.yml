name: Feature request
description: Whichrule misses a mistake, or cannot answer a question that you have.
body:
  - type: markdown
    attributes:
      value: This issue is public. Remove Secrets, tokens and private names from what you paste.
  - type: textarea
    id: goal
    attributes:
      label: What you wanted to do
      description: The question that you wanted to ask, or the mistake that you wanted Whichrule to find.
    validations:
      required: true
  - type: textarea
    id: files
    attributes:
      label: An example
      description: A few lines of YAML or a link to a public repository, with the output that you would expect.
  - type: textarea
    id: workaround
    attributes:
      label: What you do today
      description: Another tool, or the steps that you take by hand.
