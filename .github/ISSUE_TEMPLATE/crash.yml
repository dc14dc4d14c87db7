name: Whichrule crashes
description: A command or a rule fails unexpectedly, or the language server logs an error with a stack.
body:
  - type: markdown
    attributes:
      value: This issue is public. Remove Secrets, tokens and private names from what you paste. To report a vulnerability, see SECURITY.md.
  - type: textarea
    id: stack
    attributes:
      label: The error
      description: >-
        Paste the whole error, with the version and the stack. In VS Code, select Whichrule in the Output view.
        You can remove the folders from the stack, but keep each file name with its numbers, such as `cli.cjs:85:682`.
      render: text
    validations:
      required: true
  - type: textarea
    id: steps
    attributes:
      label: What you did
      description: The command that you ran, or your last action in the editor.
    validations:
      required: true
  - type: textarea
    id: files
    attributes:
      label: The files
      description: The fewest files that cause the crash, if you can share them. The stack alone also helps.
  - type: input
    id: versions
    attributes:
      label: Versions
      description: Of your operating system, and of Node or your editor.
