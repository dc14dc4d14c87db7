name: The answer is wrong
description: Whichrule says something else than your cluster does, or reports a problem that is not one.
body:
  - type: markdown
    attributes:
      value: This issue is public. Remove Secrets, tokens and private names from what you paste. To report a vulnerability, see SECURITY.md.
  - type: textarea
    id: answer
    attributes:
      label: The question and the answer
      description: The command with its output, or the request and the answer in the editor.
      render: text
    validations:
      required: true
  - type: textarea
    id: expected
    attributes:
      label: What happens in the cluster
      description: Also say how you know, for example from an error, an audit event or `kubectl auth can-i`.
    validations:
      required: true
  - type: textarea
    id: files
    attributes:
      label: The files
      description: The fewest files that show it, each with its path, or a link to a public repository and its commit. Include `.whichrule.yaml` if you have one.
    validations:
      required: true
  - type: textarea
    id: targets
    attributes:
      label: The output of "whichrule targets"
      description: Run `npx whichrule targets` in the same folder. It shows what Whichrule builds from the files, and what it cannot know.
      render: text
    validations:
      required: true
  - type: input
    id: versions
    attributes:
      label: Versions
      description: Of Whichrule (`whichrule --version`, or the extension's page), Kubernetes and your operating system. For a connection, also name the network plugin.
    validations:
      required: true
