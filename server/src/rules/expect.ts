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
      finds: 'An expectation that the policies do not meet.',
      why: 'An expectation is an "# expect:" comment, or an item of "expect" in .whichrule.yaml. It says what the policies must do: which requests are logged, which connections are allowed, what a user can do. A change has broken this promise, in this file or in a related one. An answer that depends on something unknown is not "allowed" or "denied"; expect "depends" if that is intended.',
      fixes:
        'Replaces the expected answer, if the change is intended and the new answer is definite. An editor can also change the policies to allow or log the request.',
      bad: `${PROMISE}\n${HEAD}  - level: Metadata\n    omitStages: [RequestReceived]\n`,
      good: `${PROMISE}\n${WITH_DEPLOYMENTS}`,
    },
  },
  {
    id: 'expect/invalid',
    severity: 'error',
    docs: {
      finds: 'An expectation that cannot be checked.',
      why: 'It looks like a test, but tests nothing: its request or its answer cannot be read, it has a name that neither the files nor Kubernetes know, a denial names no user, no policy answers it, or its document has too many expectations. It can also be in the wrong place: in a comment that does not start with "expect:", or in another list of .whichrule.yaml. Write "other" for a name that is unknown on purpose.',
      fixes: 'Adds the missing answer, or corrects a misspelled one.',
      bad: `${PROMISE.toLowerCase()}\n${WITH_DEPLOYMENTS}`,
      good: `${PROMISE}\n${WITH_DEPLOYMENTS}`,
    },
  },
  {
    id: 'expect/disabled-application',
    severity: 'information',
    docs: {
      finds: 'An expectation that is only met because a Flux Kustomization or an Argo CD Application is not deployed.',
      why: 'No kustomization lists the application, so Whichrule leaves its objects out of the cluster. If someone applies it by hand, the real answer differs from the expected one. Add the application to its list if it is deployed. Otherwise delete it, or add its folder to "ignore" in .whichrule.yaml.',
    },
  },
]
