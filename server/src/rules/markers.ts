import type { RulePage } from './rule-page.ts'

/**
 * Rules for kubebuilder RBAC markers. Their examples need both a Go file and a role, so they are in docs/operators.md.
 */
export const markerRules: readonly RulePage[] = [
  {
    id: 'rbac/chart-lacks-permission',
    severity: 'warning',
    docs: {
      finds: "A permission of an operator's generated role that its chart does not grant.",
      why: 'controller-gen writes the role from the markers in the Go files, but the copy in the chart is kept by hand. If it falls behind, everyone who installs the chart gets a 403 after the next upgrade.',
      ignores:
        'Permissions that any chart of the repository grants with any values. resourceNames and the scope of a role are not compared. A chart that grants less than half of the role is not taken for a copy.',
      fixes:
        "Adds the permissions to the chart's role. This changes what the role grants, so it is not applied automatically.",
    },
  },
  {
    id: 'rbac/generated-role-outdated',
    severity: 'warning',
    docs: {
      finds: 'A generated role that lacks what a marker asks for, or that has what no marker gives.',
      why: 'In the first case, controller-gen has not run since the marker changed, and the operator gets a 403. In the second, its next run removes the permission. A role counts as generated if the markers give nearly its permissions.',
      ignores:
        'The markers of a Go package if the role has less than half of each of its files, or nothing that other files do not give. The option "paths" of controller-gen probably leaves that package out.',
    },
  },
  {
    id: 'rbac/marker-without-effect',
    severity: 'warning',
    docs: {
      finds: 'A "+kubebuilder:rbac" marker that controller-gen ignores or rejects, or that grants nothing.',
      why: 'controller-gen silently ignores a marker directly above a declaration, inside one, in a block comment, and with a typo in its start. It validates no value, so resources=node becomes a rule that matches no request. The severity is error if controller-gen or kube-apiserver rejects the result.',
      ignores:
        'Tests, vendored code, and an ignored marker whose permissions other markers give. In a Go file, a comment that disables a rule starts with //.',
      fixes:
        'Adds the empty line, moves the marker, or corrects the word. This changes what the role grants, so it is not applied automatically.',
    },
  },
]
