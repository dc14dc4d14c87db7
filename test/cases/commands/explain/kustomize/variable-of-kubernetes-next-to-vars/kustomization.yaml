resources:
- account.yaml
- policy.yaml
vars:
- name: ACCOUNT
  objref: {apiVersion: v1, kind: ServiceAccount, name: tug}
