interface ColumnLayout {
  /** Keeps the layout the same for different input. */
  minWidth?: number
  /** Numbers are aligned on the right. */
  align?: 'left' | 'right'
}

/** Returns a function that pads a cell to the width of the widest one. Pad before coloring, since color codes have no width. */
export function createColumn(
  cells: readonly string[],
  { minWidth = 0, align = 'left' }: ColumnLayout = {},
): (cell: string) => string {
  const width = cells.reduce((widest, { length }) => Math.max(widest, length), minWidth)
  return cell => (align === 'left' ? cell.padEnd(width) : cell.padStart(width))
}
