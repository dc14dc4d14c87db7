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
      why: "controller-gen generates an operator's role from the +kubebuilder:rbac markers in its Go files. The copy of that role in the Helm chart is usually maintained by hand. If the copy lacks a new permission, the operator gets a 403 error wherever it is installed from the chart.",
      exceptions: [
        'A chart in the repository grants the permission, even if only with values that are not the defaults.',
        'The chart grants the permission, but only for some resourceNames or only in one namespace. Whichrule does not compare these restrictions.',
        "The chart grants less than half of the generated role's permissions, so it probably has no copy of that role.",
      ],
      fixes:
        "The quick fix adds the missing permissions to the chart's role. The role then grants more, so the fix is not applied automatically.",
    },
  },
  {
    id: 'rbac/generated-role-outdated',
    severity: 'warning',
    docs: {
      finds: 'A generated role that no longer matches its kubebuilder markers.',
      why: [
        "controller-gen generates an operator's role from the +kubebuilder:rbac markers in its Go files. If a marker has a permission that the role lacks, the operator gets a 403 error until you regenerate and apply the role. If the role has a permission that no marker has, the next run of controller-gen removes that permission.",
        "Whichrule assumes that a role is generated if its permissions are largely the same as the markers' permissions. The permissions that a role lacks are reported once, at the first marker that has one of them.",
      ].join('\n\n'),
      exceptions: [
        "The marker is in a Go package that controller-gen probably does not read for this role. Whichrule assumes this if the role does not seem to be generated from any file of the package. For example, the role has less than half of the permissions that each file's markers ask for.",
      ],
    },
  },
  {
    id: 'rbac/marker-without-effect',
    severity: 'warning',
    docs: {
      finds: 'A kubebuilder RBAC marker that grants nothing, for example because controller-gen ignores it.',
      why: [
        'controller-gen silently ignores a +kubebuilder:rbac marker that is directly above a Go declaration, inside a declaration, or in a block comment. It also ignores a marker with a typo in "+kubebuilder:rbac". It does not validate names, so resources=node (instead of nodes) becomes a rule that matches no request.',
        'The severity is error if controller-gen rejects the marker, or if kube-apiserver rejects the generated role.',
        'To disable this rule in a Go file, start the whichrule-disable comment with // instead of #.',
      ].join('\n\n'),
      exceptions: [
        'The marker is in a test file or in vendored code.',
        'The marker is ignored, but other markers grant the same permissions.',
      ],
      fixes:
        'The quick fix adds an empty line between the marker and the declaration, moves the marker to the top level, or corrects the typo. This changes what the generated role grants, so the fix is not applied automatically.',
    },
  },
]
