import assert from 'node:assert/strict'
import { describe, it } from 'vitest'
import { reach } from '../../../../server/src/index.ts'
import { formatReach } from '../../../../server/src/output/connections/formats.ts'
import { renderReachSvg } from '../../../../server/src/output/connections/svg/svg.ts'
import { writeWorkload } from '../../../support/mall.ts'
import { reachabilitySets, scenarioSets } from './sets.ts'

/** Names that the API server would reject, but that are still read. */
const HOSTILE = [
  '<script>alert(1)</script>',
  '"]; click n0 href "x"',
  'a|b`c*_d',
  "it's & <b>",
  '\u0000\u001b[31m\ud800x\uffff',
  '{{ .Values.name }}',
  'a\nb',
  '日本',
]

const hostile = (name: string) => {
  const pod = { apiVersion: 'v1', kind: 'Pod', metadata: { name, namespace: name, labels: { app: name } } }
  const other = { apiVersion: 'v1', kind: 'Pod', metadata: { name: 'other', namespace: 'n' } }
  const spec = { podSelector: {}, ingress: [{ from: [{ namespaceSelector: {} }], ports: [{ port: 80 }] }] }
  const policy = {
    apiVersion: 'networking.k8s.io/v1',
    kind: 'NetworkPolicy',
    metadata: { name, namespace: name },
    spec,
  }
  return reach([pod, other, policy].map((object, i) => ({ uri: `${i}.yaml`, text: JSON.stringify(object) })))
}

/** Throws unless each element is closed, and nothing but elements and entities has "<" and "&". */
function assertWellFormed(xml: string): void {
  const open: string[] = []
  const rest = xml.replaceAll(
    /<(\/?)([a-z]+)((?: [a-z-]+="[^"<>&]*(?:&[a-z#0-9]+;[^"<>&]*)*")*)(\/?)>/gi,
    (_, end, name, __, alone) => {
      if (end) assert.equal(open.pop(), name)
      else if (!alone) open.push(name)
      return ''
    },
  )
  assert.deepEqual(open, [])
  assert.doesNotMatch(rest.replaceAll(/&[a-z#0-9]+;/g, ''), /[<>&]/)
  // biome-ignore lint/suspicious/noControlCharactersInRegex: XML has no place for them
  assert.doesNotMatch(xml, /[\u0000-\u0008\u000b\u000c\u000e-\u001f\ufffe\uffff\p{Surrogate}]/u)
}

describe('a picture as SVG', () => {
  for (const name of HOSTILE)
    it(`takes ${JSON.stringify(name)} for a name`, () => assertWellFormed(renderReachSvg(hostile(name))))

  it('is well formed whatever the policies are', () => {
    for (const { texts } of [...scenarioSets(), ...reachabilitySets()]) assertWellFormed(renderReachSvg(reach(texts)))
  })

  it('has a title and a description, and colours for light and dark', () => {
    const svg = renderReachSvg(hostile('web'))
    assert.match(svg, /<title id="whichrule-reach-title">Allowed connections<\/title>/)
    assert.match(svg, /<desc id="whichrule-reach-desc">[^<]*any pod to web\/web: TCP 80, ingress rule 1 of web\/web\./)
    assert.match(svg, /role="img" aria-labelledby="whichrule-reach-title whichrule-reach-desc"/)
    assert.match(svg, /prefers-color-scheme: dark/)
  })

  it('leads from lines to rules and from boxes to workloads', () => {
    const svg = renderReachSvg(hostile('web'), {
      nonce: 'once',
      ruleLink: rule => `command:rule?${rule}&"`,
      endLink: end => `command:end?${end}`,
    })
    assert.match(svg, /<style nonce="once">/)
    assert.match(svg, /<a href="command:rule\?0&amp;&quot;"><g class="edge">/)
    assert.match(svg, /<a href="command:end\?\d"><g class="node">/)
    assertWellFormed(svg)
  })

  it('highlights the focused workload, between its callers and its targets', () => {
    const pod = (app: string) =>
      `{apiVersion: v1, kind: Pod, metadata: {name: ${app}, namespace: shop, labels: {app: ${app}}}}`
    const peer = (app: string) => `podSelector: {matchLabels: {app: ${app}}}`
    const rules = `ingress: [{from: [{${peer('web')}}]}, {from: [{${peer('job')}}], ports: [{port: 1}]}], egress: [{to: [{${peer('db')}}]}]`
    const policy = `{apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: p, namespace: shop}, spec: {${peer('api')}, ${rules}}}`
    const texts = [{ uri: 'a.yaml', text: [...['api', 'db', 'job', 'web'].map(pod), policy].join('\n---\n') }]
    const boxes = renderReachSvg(reach(texts, { workload: 'shop/api' })).matchAll(
      /class="node( focus)?"><title>shop\/(\w+)[^<]*<\/title><rect class="box" x="([\d.]+)"/g,
    )
    assert.deepEqual(
      [...boxes].sort((a, b) => Number(a[3]) - Number(b[3])).map(([, focus = '', name]) => name + focus),
      ['job', 'web', 'api focus', 'db'],
    )
  })

  it('shows 20 callers and 20 destinations in the width of an editor', () => {
    const names = (prefix: string) => Array.from({ length: 20 }, (_, i) => `${prefix}-${i}`)
    const rules = (key: string, prefix: string) =>
      names(prefix).map((app, i) => ({
        [key]: [{ podSelector: { matchLabels: { app } } }],
        ports: [{ port: 8000 + i }],
      }))
    const policy = { ingress: rules('from', 'caller'), egress: rules('to', 'backend') }
    const peers = [...names('caller'), ...names('backend')].map(
      name => `---\n{apiVersion: v1, kind: Pod, metadata: {name: ${name}, namespace: shop, labels: {app: ${name}}}}\n`,
    )
    const text = [writeWorkload('shop', 'api', policy), ...peers].join('')
    const svg = renderReachSvg(reach([{ uri: 'a.yaml', text }], { workload: 'shop/api' }))
    assert.equal(svg.match(/class="edge"/g)?.length, 40)
    assert(Number(/viewBox="0 0 ([\d.]+)/.exec(svg)?.[1]) < 700)
  })

  it('has only the ports on an arrow', () => {
    const labels = renderReachSvg(hostile('web')).matchAll(/<g class="edge">.*/g)
    assert.deepEqual(
      Array.from(labels, ([xml]) => xml.match(/[^>]+(?=<\/text>)/g)),
      [['TCP 80'], ['TCP 80']],
    )
  })

  it('puts no box or label over another', () => {
    for (const { texts } of [...scenarioSets(), ...reachabilitySets()]) {
      const boxes = [
        ...renderReachSvg(reach(texts)).matchAll(
          /class="(?:box|label)" x="([\d.]+)" y="([\d.]+)" width="([\d.]+)" height="([\d.]+)"/g,
        ),
      ]
      const sides = boxes.map(
        ([, x, y, width, height]) => [x, y, width, height].map(Number) as [number, number, number, number],
      )
      for (const [i, a] of sides.entries())
        for (const b of sides.slice(i + 1))
          assert(
            a[0] + a[2] <= b[0] || b[0] + b[2] <= a[0] || a[1] + a[3] <= b[1] || b[1] + b[3] <= a[1],
            JSON.stringify([a, b]),
          )
    }
  })
})

describe('a graph for Mermaid', () => {
  for (const name of HOSTILE) {
    it(`takes ${JSON.stringify(name)} for a name`, () => {
      for (const line of formatReach(hostile(name), 'mermaid').trimEnd().split('\n'))
        assert.match(
          line,
          /^(%% .*|flowchart LR| {2}n\d+(\["[^"]*"\]|\(\["[^"]*"\]\)|\{\{"[^"]*"\}\})| {2}n\d+ -->\|"[^"]*"\| n\d+)$/,
        )
    })
  }

  it('has no character in a text that Mermaid takes for its own', () => {
    const text = formatReach(hostile('a"b`c<d>'), 'mermaid')
    assert.match(text, /\["a#34;b#96;c#60;d#62;\/a#34;b#96;c#60;d#62;<br\//)
  })
})

describe('a table in Markdown', () => {
  for (const name of HOSTILE) {
    it(`takes ${JSON.stringify(name)} for a name`, () => {
      const rows = formatReach(hostile(name), 'markdown')
        .split('\n')
        .filter(line => line.startsWith('|'))
      const fields = rows.map(row => row.replaceAll(/\\[\\|]/g, '').split('|').length)
      assert(fields.length > 2)
      assert.equal(new Set(fields).size, 1)
      assert.doesNotMatch(rows.join(''), /(?<!\\)<(?!br>)/)
    })
  }
})

describe('files without a workload', () => {
  const empty = reach([])

  it('give no text, and only the title in Markdown and Mermaid', () => {
    assert.equal(formatReach(empty, 'text'), '')
    assert.equal(formatReach(empty, 'markdown'), '## Allowed connections\n')
    assert.equal(formatReach(empty, 'mermaid'), '%% Allowed connections\nflowchart LR\n')
  })

  it('give a picture with a size, and JSON without verdicts', () => {
    assert.match(formatReach(empty, 'svg'), /viewBox="0 0 \d+ \d+"/)
    assert.deepEqual(JSON.parse(formatReach(empty, 'json')).verdicts, [])
  })
})
