import { openWorkspace, type SourceText } from '../../server/src/index.ts'
import { cpuMilliseconds } from './evaluation.ts'

export const application = (i: number): SourceText => ({
  uri: `apps/team-${i % 20}/app-${i}.yaml`,
  text: `apiVersion: apps/v1
kind: Deployment
metadata: { name: app-${i}, namespace: team-${i % 20} }
spec:
  template:
    metadata: { labels: { app: app-${i} } }
    spec: { containers: [{ name: main, image: example.com/app, ports: [{ containerPort: 80 }] }] }
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: { name: app-${i}, namespace: team-${i % 20} }
spec:
  podSelector: { matchLabels: { app: app-${i} } }
  ingress: [{ from: [{ podSelector: { matchLabels: { app: app-${i + 20} } } }], ports: [{ port: 80 }] }]
`,
})

/** Milliseconds of CPU for the first question to a workspace of 400 files, and for another one. The medians of 11 rounds. */
export function questionFigures(): { first: number; second: number } {
  const rounds = Array.from({ length: 11 }, (_, round) => {
    const workspace = openWorkspace(Array.from({ length: 400 }, (_, i) => application(i)))
    const ask = (i: number) =>
      cpuMilliseconds(() => workspace.explain(`team-${i}/app-${i + 20} -> team-${i}/app-${i} 80`))
    return { first: ask(round), second: ask(round + 1) }
  })
  const median = (key: 'first' | 'second') => rounds.map(one => one[key]).sort((a, b) => a - b)[5] ?? 0
  return { first: median('first'), second: median('second') }
}
