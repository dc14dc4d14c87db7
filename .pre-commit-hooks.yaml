- id: whichrule
  name: whichrule
  description: Check Kubernetes audit policies, NetworkPolicies, RBAC roles and CSIDrivers.
  entry: npx --yes --prefer-offline whichrule@0.1.0 check
  language: system
  # Warnings do not fail the hook, and pre-commit would hide them.
  verbose: true
  # Manifests, their templates, and the definitions of Helm.
  files: '\.(tpl|j2|(ya?ml|json)(\.(tmpl|gotmpl|template))?)$'
  # A change of one file can cause a problem in another.
  pass_filenames: false
  args: [.]
