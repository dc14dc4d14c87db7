import type { RulePage } from './rule-page.ts'

const HEAD = `apiVersion: audit.k8s.io/v1
kind: Policy
rules:
`

const WITH_DEPLOYMENTS = `${HEAD}  - level: Request
    verbs: ["create", "update", "patch"]
    resources:
      - group: apps
        resources: ["deployments"]
  - level: Metadata
`

const PROMISE = '# expect: patch deployments web -n shop --as alice => Request'

export const expectRules: readonly RulePage[] = [
  {
    id: 'expect/unmet',
    severity: 'error',
    docs: {
      finds: 'An expectation (a test of your policies) that fails.',
      why: [
        'An expectation is a request with the answer that you expect, such as "shop/web -> shop/db 5432 => allowed". You write it in an "# expect:" comment, or under "expect" in .whichrule.yaml. It fails if your policies give another answer. The cause can be in this file or in another file.',
        'If the answer depends on something that is not in your files, both "allowed" and "denied" fail. Write "=> depends" if you accept such an uncertain answer.',
      ].join('\n\n'),
      fixes:
        'If the actual answer is certain, the quick fix makes it the expected answer. Use this fix only if the new behavior is intended. In an editor, another fix can change the policies so that they allow or log the request.',
      bad: `${PROMISE}\n${HEAD}  - level: Metadata\n    omitStages: [RequestReceived]\n`,
      good: `${PROMISE}\n${WITH_DEPLOYMENTS}`,
    },
  },
  {
    id: 'expect/invalid',
    severity: 'error',
    docs: {
      finds: 'An expectation (a test of your policies) that Whichrule cannot check.',
      why: [
        'An expectation is a request with the answer that you expect, such as "shop/web -> shop/db 5432 => allowed". It tests nothing if Whichrule cannot parse it, or if your files have no policy that can answer the request. An expectation that RBAC denies a request must also name the user.',
        'A request with a typo is usually denied, so a test that expects "denied" would pass by accident. Therefore, the request\'s users, groups, resources, workloads and namespaces must appear in your files or be built into Kubernetes. To test an unknown name on purpose, write "other", as in "list secrets -n shop --as other => denied".',
        'Whichrule also reports expectations that would never run. This happens if a comment does not start with "expect:", if a line is in the wrong list of .whichrule.yaml, or if one document has too many expectations.',
      ].join('\n\n'),
      fixes: 'The quick fix adds the expected answer if it is missing, or corrects its spelling.',
      bad: `${PROMISE.toLowerCase()}\n${WITH_DEPLOYMENTS}`,
      good: `${PROMISE}\n${WITH_DEPLOYMENTS}`,
    },
  },
  {
    id: 'expect/disabled-application',
    severity: 'information',
    docs: {
      finds: 'An expectation that is only met because a Flux Kustomization or an Argo CD Application is not deployed.',
      why: [
        'An expectation is a test of your policies, such as "shop/web -> shop/db 5432 => denied". If no kustomization.yaml lists a Flux Kustomization or an Argo CD Application, Whichrule assumes that this application is not deployed. The reported expectation would fail if someone applied the application by hand.',
        'If the application is deployed, add it to "resources" in the kustomization.yaml. Otherwise delete the application, or add its folder to "ignore" in .whichrule.yaml.',
      ].join('\n\n'),
    },
  },
]
