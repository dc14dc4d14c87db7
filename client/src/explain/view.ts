import {
  EventEmitter,
  type ExtensionContext,
  ThemeColor,
  ThemeIcon,
  type TreeDataProvider,
  TreeItem,
  TreeItemCollapsibleState,
  type TreeView,
  Uri,
  window,
} from 'vscode'
import { DOWNLOAD } from '../download/texts.ts'
import type { Explained } from './explained.ts'
import { assignTreeRowIds, buildExplainTreeRows, type Icon, type TreeRow } from './nodes.ts'
import type { ExplainSession } from './session.ts'

/** The tree view "Whichrule", which shows the answers of every kind. */
export interface ExplainView {
  /** Brings the view to the front; the cursor stays where it is. */
  show(): Promise<void>
}

export function createExplainView(
  context: ExtensionContext,
  session: ExplainSession,
  canDownload: () => boolean,
): ExplainView {
  const tree = openTree(canDownload)
  const view: TreeView<TreeRow> = window.createTreeView('whichrule.explain', { treeDataProvider: tree })
  context.subscriptions.push(
    view,
    session.onDidChange(tree.set),
    // Only the decoration of a resource can color a label.
    window.registerFileDecorationProvider({
      provideFileDecoration: ({ scheme, path }) => (scheme === VERDICT ? { color: new ThemeColor(path) } : undefined),
    }),
    view.onDidChangeSelection(({ selection: [node] }) => {
      const answer = node && tree.answerOf(node)
      if (answer !== undefined) session.choose(answer)
    }),
  )
  return {
    async show() {
      // A row that a newer answer has replaced cannot be revealed, and the view would stay hidden.
      for (let tries = 0; tries < REVEALS; tries++) {
        const [first] = tree.roots
        if (first) await view.reveal(first, { focus: false, select: false }).then(undefined, () => {})
        if (view.visible) return
      }
    },
  }
}

/** The number of answers that can arrive while the view opens. */
const REVEALS = 5

interface Tree extends TreeDataProvider<TreeRow> {
  readonly roots: readonly TreeRow[]
  set(explained: Explained | undefined): void
  /** The answer that a row belongs to; undefined if there is only one. */
  answerOf(node: TreeRow): number | undefined
}

function openTree(canDownload: () => boolean): Tree {
  const changed = new EventEmitter<undefined>()
  let roots: TreeRow[] = []
  let parents = new Map<TreeRow, TreeRow>()
  let ids = new Map<TreeRow, string>()
  const path = (node: TreeRow): TreeRow[] => {
    const parent = parents.get(node)
    return parent ? [...path(parent), node] : [node]
  }
  return {
    get roots() {
      return roots
    },
    set(explained) {
      roots = explained ? buildExplainTreeRows(explained, canDownload()) : []
      parents = new Map(roots.flatMap(linksBelow))
      ids = assignTreeRowIds(roots)
      changed.fire(undefined)
    },
    answerOf: node => path(node)[0]?.answer,
    onDidChangeTreeData: changed.event,
    getChildren: node => (node ? node.children : roots),
    getParent: node => parents.get(node),
    getTreeItem: node => itemOf(node, ids.get(node)),
  }
}

const linksBelow = (parent: TreeRow): [TreeRow, TreeRow][] =>
  parent.children.flatMap(child => [[child, parent] as [TreeRow, TreeRow], ...linksBelow(child)])

function itemOf(node: TreeRow, id: string | undefined): TreeItem {
  const { label, description, icon, place, children, open, spoken, followUp } = node
  const state = open ? TreeItemCollapsibleState.Expanded : TreeItemCollapsibleState.Collapsed
  const item = new TreeItem(label, children.length > 0 ? state : TreeItemCollapsibleState.None)
  if (id !== undefined) item.id = id
  item.iconPath = ICONS[icon]
  if (icon.startsWith('verdict') || icon === 'download' || icon === 'fix')
    item.resourceUri = Uri.from({ scheme: VERDICT, path: ICONS[icon].color?.id })
  if (description !== undefined) item.description = description
  item.tooltip = [label, description].filter(Boolean).join(': ')
  if (spoken !== undefined) item.accessibilityInformation = { label: spoken }
  if (place) item.command = { command: 'whichrule.reveal', title: '', arguments: [place.uri, place.range] }
  if (followUp) item.command = { command: 'whichrule.followUp', title: '', arguments: [followUp] }
  if (icon === 'download') item.command = DOWNLOAD
  return item
}

const VERDICT = 'whichrule-verdict'

const ICONS: Record<Icon, ThemeIcon> = {
  'verdict-match': new ThemeIcon('pass-filled', new ThemeColor('whichrule.matchForeground')),
  'verdict-no-match': new ThemeIcon('error', new ThemeColor('whichrule.deniedForeground')),
  'verdict-depends': new ThemeIcon('question', new ThemeColor('whichrule.nearForeground')),
  fix: new ThemeIcon('lightbulb', new ThemeColor('textLink.foreground')),
  download: new ThemeIcon('cloud-download', new ThemeColor('textLink.foreground')),
  text: new ThemeIcon('blank'),
  problem: new ThemeIcon('info'),
  match: new ThemeIcon('check', new ThemeColor('whichrule.matchForeground')),
  denies: new ThemeIcon('close', new ThemeColor('whichrule.deniedForeground')),
  near: new ThemeIcon('close', new ThemeColor('whichrule.nearForeground')),
  'no-match': new ThemeIcon('close', new ThemeColor('whichrule.reasonForeground')),
  'not-reached': new ThemeIcon('dash', new ThemeColor('disabledForeground')),
  depends: new ThemeIcon('question'),
}
