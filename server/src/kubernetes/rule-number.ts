/** Converts a 0-based rule reference for display: "Role shop/reader rules[0]" becomes "Role shop/reader rule 1". */
export const countRuleFromOne = (by: string): string =>
  by.replace(/ rules\[(\d+)\]$/, (_, index: string) => ` rule ${Number(index) + 1}`)
