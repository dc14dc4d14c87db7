import type { RulePage } from './rule-page.ts'

/**
 * Rules for kubebuilder RBAC markers. Their examples need both a Go file and a role, so they are in docs/operators.md.
 */
export const markerRules: readonly RulePage[] = [
  {
    id: 'rbac/chart-lacks-permission',
    severity: 'information',
    docs: {
      finds: "A permission that is in an operator's generated role but missing from its chart.",
      why: 'controller-gen writes the role from the markers in the Go files, but the copy in the chart is kept by hand. If it falls behind, everyone who installs the chart gets a 403 after the next upgrade.',
      exceptions: [
        'Permissions that any chart of the repository grants with any values. resourceNames and the scope of a role are not compared. A chart that grants less than half of the role is not taken for a copy.',
      ],
      fixes:
        "Adds the permissions to the chart's role. This changes what the role grants, so it is not applied automatically.",
    },
  },
  {
    id: 'rbac/generated-role-outdated',
    severity: 'warning',
    docs: {
      finds: 'A generated role that no longer matches its kubebuilder markers.',
      why: 'If the role lacks a permission, controller-gen has not run since the marker changed, and the operator gets a 403. If no marker asks for a permission, the next run removes it. A role counts as generated if the markers give nearly its permissions.',
      exceptions: [
        'The markers of a Go package if the role has less than half of each of its files, or nothing that other files do not give. The option "paths" of controller-gen probably leaves that package out.',
      ],
    },
  },
  {
    id: 'rbac/marker-without-effect',
    severity: 'warning',
    docs: {
      finds: 'A kubebuilder RBAC marker that grants nothing, for example because controller-gen ignores it.',
      why: 'controller-gen silently ignores a marker directly above a declaration, inside one, in a block comment, and with a typo in its start. It validates no value, so resources=node becomes a rule that matches no request. The severity is error if controller-gen or kube-apiserver rejects the result.',
      exceptions: [
        'Tests, vendored code, and an ignored marker whose permissions other markers give. In a Go file, a comment that disables a rule starts with //.',
      ],
      fixes:
        'Adds the empty line, moves the marker, or corrects the word. This changes what the role grants, so it is not applied automatically.',
    },
  },
]
