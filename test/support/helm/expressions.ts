/** Templates, and what Helm prints for them in `expressionChart`. test/cluster/helm.test.ts asks the real Helm. */

/** Without a result, the template fails. */
type Expression = readonly [template: string, result?: string]

export const LANGUAGE: readonly Expression[] = [
  ['a {{- " b " -}} c {{- /* note */ -}} d {{/* }} */}}e', 'a b cd e'],
  [
    "{{ 1 }} {{ -3 }} {{ 1.0 }} {{ 1e3 }} {{ 0x10 }} {{ 0o17 }} {{ 1_000 }} {{ 0x1p4 }} {{ 'a' }} {{ true }}",
    '1 -3 1 1000 16 15 1000 16 97 true',
  ],
  ['{{ "a\\tb\\u00e9\\x41\\"}}" }}{{ `\\n` }}', 'a\tbéA"}}\\n'],
  [
    '{{ .Values.big }} {{ .Values.port }} {{ .Values.ratio }} {{ .Values.list }} {{ .Values.map }}',
    '1e+07 8080 0.5 [a b] map[a:1 b:2]',
  ],
  [
    '{{ .Values.missing }} {{ (.Values.missing).x.y }} {{ $x := .Values.missing }}{{ $x.y }}',
    '<no value> <no value> <no value>',
  ],
  ['{{ .Values.missing.x }}'],
  ['{{ .Values.name.x }}'],
  ['{{ .Values.name 1 }}'],
  ['{{ if 0 }}a{{ else if "" }}b{{ else if list }}c{{ else if .Values.empty }}d{{ else }}e{{ end }}', 'e'],
  ['{{ with .Values.missing }}a{{ else with .Values.map }}{{ .a }}{{ $.Values.name }}{{ end }}', '1cart'],
  [
    '{{ range $k, $v := .Values.map }}{{ $k }}={{ $v }} {{ end }}{{ range $v := .Values.list }}{{ $v }}{{ end }}',
    'a=1 b=2 ab',
  ],
  ['{{ range .Values.missing }}a{{ else }}b{{ end }}{{ range 3 }}{{ . }}{{ end }}', 'b012'],
  ['{{ range until 9 }}{{ if eq . 1 }}{{ continue }}{{ else if eq . 3 }}{{ break }}{{ end }}{{ . }}{{ end }}', '02'],
  ['{{ range .Values.name }}{{ end }}'],
  ['{{ $w := .Values }}{{ range $x, $w.list }}{{ $x }}[{{ . }}]{{ end }}', 'a[a]b[b]'],
  ['{{ range $x, $.Values.list }}{{ $x }}[{{ . }}]{{ end }}', 'a[a]b[b]'],
  ['{{ $l := .Values.list }}{{ range $x , $l | reverse }}{{ $x }}[{{ . }}]{{ end }}', 'b[b]a[a]'],
  ['{{ $l := .Values.list }}{{ $a := 0 }}{{ range $a, $l }}{{ $a }}[{{ . }}]{{ end }}{{ $a }}', 'a[a]b[b]0'],
  ['{{ range $x, .Values.list }}[{{ . }}]{{ end }}'],
  ['{{ range $x, }}[{{ . }}]{{ end }}'],
  ['{{ $l := .Values.list }}{{ $a := 0 }}{{ range $x, $a, $l }}[{{ . }}]{{ end }}'],
  ['{{ $l := .Values.list }}{{ range $x, $y, $z := $l }}[{{ . }}]{{ end }}'],
  [
    '{{ $l := .Values.list }}{{ $a := 0 }}{{ $b := 0 }}{{ range $a, $b = $l }}{{ $a }}{{ $b }}[{{ . }}]{{ end }}{{ $a }}{{ $b }}',
    '0a[a]1b[b]1b',
  ],
  ['{{ $l := .Values.list }}{{ range $i, x := $l }}[{{ . }}]{{ end }}'],
  ['{{ $l := .Values.list }}{{ range $i, $x $l }}[{{ . }}]{{ end }}'],
  ['{{ $l := .Values.list }}{{ range $i, $x := $y := $l }}[{{ . }}]{{ end }}'],
  ['{{ $l := .Values.list }}{{ range ($x, $l) }}[{{ . }}]{{ end }}'],
  ['{{ $l := .Values.list }}{{ with $x, $l }}[{{ . }}]{{ end }}'],
  ['{{ $l := .Values.list }}{{ with $x, $y := $l }}[{{ . }}]{{ end }}'],
  ['{{ $w := .Values }}{{ $l := .Values.list }}{{ with $w.none }}a{{ else with $x, $y := $l }}b{{ end }}'],
  ['{{ $l := .Values.list }}{{ $a := 0 }}{{ if $a, $l }}a{{ end }}'],
  ['{{ $l := .Values.list }}{{ if $x, $y := $l }}a{{ end }}'],
  ['{{ $l := .Values.list }}{{ $x, $y := $l }}'],
  ['{{ if false }}{{ $x, $y := 1 }}{{ end }}'],
  ['{{ range .Values.port }}{{ end }}'],
  ['{{ $x := 1 }}{{ if true }}{{ $x := 2 }}{{ $x }}{{ end }}{{ $x }}{{ with 3 }}{{ $x = . }}{{ end }}{{ $x }}', '213'],
  [
    '{{ $x := 1 }}{{ range until 2 }}{{ $x := add $x 1 }}{{ $x }}{{ end }}{{ if $y := 0 }}{{ else }}{{ $y }}{{ end }}',
    '220',
  ],
  ['{{ if true }}{{ $x := 1 }}a{{ else }}{{ $x }}{{ end }}', 'a'],
  ['{{ if false }}{{ $x := 1 }}{{ else }}{{ $x }}{{ end }}'],
  ['{{ if false }}{{ $x }}{{ end }}'],
  [
    '{{ and 1 0 (fail "x") }} {{ or 0 "" "a" (fail "x") }} {{ 2 | and 1 }} {{ or .Values.missing nil | typeOf }}',
    '0 a 2 <nil>',
  ],
  [
    '{{ template "greet" .Values }} {{ include "greet" (dict "name" "x") | upper }} {{ template "greet" }}',
    'hello cart HELLO X hello <no value>',
  ],
  ['{{ include "nothing" . }}'],
  [
    '{{ tpl "{{ .Values.name }}{{ .Values.missing }}" . }} {{ tpl "{{ define \\"own\\" }}a{{ end }}{{ include \\"own\\" . }}" . }}',
    'cart a',
  ],
  ['{{ tpl .Values.missing . }}'],
  ['{{ if true }}'],
  ['{{ end }}'],
  ['{{ (1 }}'],
  ['{{ break }}'],
  ['{{ "a }}'],
  ['{{ }}'],
  [
    '{{ .Release.Name }} {{ .Release.Namespace }} {{ .Release.Revision }} {{ .Release.Service }} {{ .Release.IsInstall }}',
    'web prod 1 Helm true',
  ],
  [
    '{{ .Chart.Name }} {{ .Chart.Version }} {{ .Chart.AppVersion }} {{ .Chart.Annotations.x | quote }} {{ .Template.BasePath }}',
    'shop 1.0.0 2.1 "" shop/templates',
  ],
  [
    '{{ with .Capabilities.KubeVersion }}{{ . }} {{ .GitVersion }} {{ .Major }} {{ .Minor }}{{ end }}',
    'v1.34.0 v1.34.0 1 34',
  ],
  ['{{ with .Capabilities.APIVersions }}{{ .Has "policy/v1" }} {{ "cilium.io/v2" | .Has }}{{ end }}', 'true false'],
  [
    '{{ .Files.Get "files/a.txt" }}{{ .Files.Get "values.yaml" }}{{ .Files.Lines "files/a.txt" }}',
    'one\ntwo\n[one two]',
  ],
  [
    '{{ range $path, $_ := .Files.Glob "**.{txt,conf}" }}{{ $path }} {{ end }}{{ len (.Files.Glob "*.txt") }}',
    'files/a.txt files/b.conf 0',
  ],
  [
    '{{ (.Files.Glob "files/[a-b].*").AsConfig }} {{ (.Files.Glob "files/b*").AsSecrets }}',
    'a.txt: |\n  one\n  two\nb.conf: x=1 b.conf: eD0x',
  ],
  ['{{ toYaml (dict "a" (.Files.Glob "files/*")) }}', 'a:\n  files/a.txt: b25lCnR3bwo=\n  files/b.conf: eD0x'],
  [
    '{{ toJson (.Files.Glob "files/b*") }} {{ toYaml (.Files.GetBytes "files/b.conf") }}',
    '{"files/b.conf":"eD0x"} eD0x',
  ],
  ['{{ range .Files.Glob "files/b*" }}{{ toString . }} {{ printf "%s" . }} {{ len . }}{{ end }}', 'x=1 x=1 3'],
  [
    '{{ .Values.constructor }} {{ .Values.map.__proto__ }} {{ set dict "__proto__" 1 | toJson }}',
    '<no value> <no value> {"__proto__":1}',
  ],
]

export const FUNCTIONS: readonly Expression[] = [
  [
    '{{ eq 1 2 1 }} {{ eq (add 1 1) 2 }} {{ ne "a" "b" }} {{ eq .Values.missing "a" }} {{ eq .Values.port 8080.0 }}',
    'true true true false true',
  ],
  ['{{ eq .Values.port 8080 }}'],
  ['{{ eq .Values.map .Values.map }}'],
  ['{{ lt 1 2 }} {{ le 2 2 }} {{ gt "b" "a" }} {{ ge 1.5 2.0 }} {{ not 0 }}', 'true true true false true'],
  ['{{ gt .Values.port 1 }}'],
  ['{{ gt .Values.missing 1 }}'],
  [
    '{{ default 1 0 }} {{ default 1 false }} {{ .Values.missing | default "a" }} {{ coalesce "" 0 "b" }} {{ ternary 1 2 false }}',
    '1 1 a b 2',
  ],
  ['{{ ternary 1 2 "true" }}'],
  [
    '{{ required "x" false }} {{ required "x" 0 }} {{ all 1 0 }} {{ any 1 0 }} {{ empty dict }}',
    'false 0 false true true',
  ],
  ['{{ required "x" "" }}'],
  [
    '{{ kindOf 1 }} {{ kindOf (add 1) }} {{ kindOf .Values.port }} {{ kindOf nil }} {{ kindOf list }} {{ kindOf .Values }}',
    'int int64 float64 invalid slice map',
  ],
  [
    '{{ typeOf .Values.map }} {{ typeOf list }} {{ typeOf (splitList "" "") }} {{ typeOf nil }} {{ typeIs "string" "" }}',
    'map[string]interface {} []interface {} []string <nil> true',
  ],
  [
    '{{ print 1 2 "a" 3 nil }}{{ println "a" 1 }}{{ cat "a" nil 1 }} {{ toString nil }} {{ quote nil }}{{ squote 1 "a" }}',
    "1 2a3 <nil>a 1\na 1 <nil> '1' 'a'",
  ],
  [
    '{{ quote "a\\"\\\\\\n\\x01é\\u00a0" }} {{ quote .Values.list }} {{ quote .Values.big }}',
    '"a\\"\\\\\\n\\x01é\\u00a0" "[a b]" "1e+07"',
  ],
  ['{{ printf "%s %d %v %q %t %%" "a" 1 .Values.big "b" true }}', 'a 1 1e+07 "b" true %'],
  [
    '{{ printf "%d %s %s %d" .Values.port 1 nil "a" }} {{ printf "%s" }} {{ printf "a" 1 }}',
    '%!d(float64=8080) %!s(int=1) %!s(<nil>) %!d(string=a) %!s(MISSING) a%!(EXTRA int=1)',
  ],
  [
    '{{ printf "%5s|%-5s|%05d|%+d|%x|%o|%.2s|%T" "a" "b" -42 1 255 8 "abc" 1.5 }} {{ printf "%[2]s%[1]s" "a" "b" }}',
    '    a|b    |-0042|+1|ff|10|ab|float64 ba',
  ],
  ['{{ printf "%f %.1f %.0f %.0f %.2f %g" 1.5 0.25 2.5 3.5 1.005 1e-7 }}', '1.500000 0.2 2 4 1.00 1e-07'],
  [
    '{{ printf "%s %q %v" .Values.list .Values.list .Values.map }} {{ printf "%s" .Values.map }}',
    '[a b] ["a" "b"] map[a:1 b:2] map[a:%!s(float64=1) b:%!s(float64=2)]',
  ],
  ['{{ indent 2 "a\\n\\nb" }}{{ nindent 1 "c" }}', '  a\n  \n  b\n c'],
  ['{{ indent (add 1 1) "a" }}'],
  [
    '{{ trim " a\\n" }}{{ trimAll "-." "-.a-b.-" }}{{ trimPrefix "a" "aab" }}{{ trimSuffix "" "c" }}{{ nospace " d e" }}',
    'aa-babcde',
  ],
  [
    '{{ trunc 2 "abc" }} {{ trunc -2 "abc" }} {{ trunc 9 "abc" }} {{ trunc 3 "aéb" }} {{ substr 1 -1 "abc" }} {{ len "é" }}',
    'ab bc abc aé bc 2',
  ],
  ['{{ trunc 2 .Values.port }}'],
  ['{{ trunc 2 .Values.missing }}'],
  ['{{ substr 5 6 "abc" }}'],
  [
    '{{ replace "a" "$&" "aba" }} {{ replace "" "-" "ab" }} {{ repeat 2 "ab" }} {{ plural "a" "b" 2 }}',
    '$&b$& -a-b- abab b',
  ],
  [
    '{{ contains "b" "abc" }} {{ hasPrefix "b" "abc" }} {{ hasSuffix "c" "abc" }} {{ lower "A" }} {{ upper "a" }}',
    'true false true a A',
  ],
  [
    '{{ title "ab-cd e_f" }} {{ untitle "Ab Cd" }} {{ camelcase "http_server-one" }} {{ camelcase "myName" }}',
    'Ab-Cd E_f ab cd HttpServerOne MyName',
  ],
  [
    '{{ kebabcase "HTTPServerName" }} {{ snakecase "myName-two" }} {{ kebabcase "ebs_gp2" }} {{ snakecase "ipV4" }}',
    'http-server-name my_name_two ebs-gp2 ip_v4',
  ],
  ['{{ wrap 5 "ab cd efghijk l m" }}', 'ab cd\nefghijk\nl m'],
  [
    '{{ join "," (list 1 nil "a") }} {{ join "," "a" }} {{ sortAlpha (list "b" 1 "B") }} {{ toStrings (list 1) | toJson }}',
    '1,a a [1 B b] ["1"]',
  ],
  [
    '{{ splitList "," "a,,b" | toJson }} {{ (split "." "a.b")._1 }}{{ (split "." "a")._1 }} {{ splitn "." 2 "a.b.c" }}',
    '["a","","b"] b map[_0:a _1:b.c]',
  ],
  [
    '{{ base "a/b/" }} {{ dir "a/b/c" }} {{ dir "a" }} {{ clean "/../a/./b/../c" }} {{ ext "a.b/c.d" }} {{ isAbs "a" }}',
    'b a/b . /a/c .d false',
  ],
  [
    '{{ regexMatch "^a+$" "aa" }} {{ regexMatch "(" "a" }} {{ regexFind "(?i)[[:alpha:]]+" "1aB2" }} {{ regexQuoteMeta "a.b" }}',
    'true false aB a\\.b',
  ],
  [
    '{{ regexFindAll "\\\\d" "1a2b3" 2 }} {{ regexFindAll "x" "a" -1 | toJson }} {{ regexSplit "-+" "-a--b-" -1 | toJson }} {{ regexSplit "" "abc" 2 }}',
    '[1 2] null ["","a","b",""] [a bc]',
  ],
  [
    '{{ regexReplaceAll "(a)(?P<n>b)?" "ab a" "${n}$1$1x$$" }} {{ regexReplaceAllLiteral "a*" "baac" "$1" }}',
    'ba$ a$ $1b$1c$1',
  ],
  ['{{ regexFind "(?=a)" "a" }}'],
  [
    '{{ index .Values.list 1 }} {{ index .Values "map" "a" }} {{ index .Values "missing" }} {{ len .Values.map }}',
    'b 1 <no value> 2',
  ],
  ['{{ index .Values.list 2 }}'],
  ['{{ index .Values "missing" "a" }}'],
  ['{{ len .Values.missing }}'],
  [
    '{{ append (list 1) 2 }} {{ mustPrepend (list 1) 2 }} {{ concat (list 1) (list 2) }} {{ concat list | toJson }} {{ reverse (tuple 1 2) }}',
    '[1 2] [2 1] [1 2] null [2 1]',
  ],
  [
    '{{ first (list 1 2) }} {{ last list }} {{ rest (list 1 2) }} {{ initial (list 1 2) }} {{ slice (list 1 2 3) 1 2 }}',
    '1 <no value> [2] [1] [2]',
  ],
  [
    '{{ compact (list 0 "a" "") }} {{ uniq (list 1 1.0 1 dict dict) }} {{ without (list 1 2) 1 }} {{ has 8080 (list .Values.port) }} {{ has 1 nil }}',
    '[a] [1 1 map[]] [2] false false',
  ],
  ['{{ append .Values.missing 1 }}'],
  [
    '{{ dict "a" 1 2 3 "b" | toJson }} {{ get .Values.map "x" | quote }} {{ hasKey .Values.map "a" }} {{ keys .Values.map | sortAlpha }}',
    '{"2":3,"a":1,"b":""} "" true [a b]',
  ],
  [
    '{{ $m := deepCopy .Values.map }}{{ $_ := set $m "c" 3 }}{{ unset $m "a" }} {{ .Values.map }} {{ deepEqual $m $m }}',
    'map[b:2 c:3] map[a:1 b:2] true',
  ],
  [
    '{{ pick .Values.map "a" "x" }} {{ omit .Values.map "a" }} {{ pluck "a" .Values.map dict }} {{ values (dict "a" 1) }}',
    'map[a:1] map[b:2] [1] [1]',
  ],
  [
    '{{ dig "a" "b" "none" (dict "a" (dict "b" 1)) }} {{ dig "x" "b" "none" .Values.map }} {{ dig "name" "none" .Values.AsMap }}',
    '1 none cart',
  ],
  ['{{ hasKey .Values.missing "a" }}'],
  ['{{ hasKey (.Values.missing) "a" }}', 'false'],
  [
    '{{ merge (fromYaml "{a: false, b: 1, c: {d: 0}, e: [], f: [1], g: null}") (fromYaml "{a: true, b: 2, c: {d: 1, x: 2}, e: [2], f: [2], g: 1, h: null}") | toJson }}',
    '{"a":true,"b":1,"c":{"d":1,"x":2},"e":[2],"f":[1],"g":1}',
  ],
  [
    '{{ mergeOverwrite (fromYaml "{a: true, b: 1, c: {d: 1, x: 2}, e: [1], f: 1}") (fromYaml "{a: false, b: null, c: {d: 0}, e: [], f: \'\', h: null}") | toJson }}',
    '{"a":false,"b":null,"c":{"d":0,"x":2},"e":[],"f":"","h":null}',
  ],
  [
    '{{ merge (fromYaml "{a: 1, b: {x: 1}, c: \'\', d: {}, e: [1]}") (fromYaml "{a: {x: 1}, b: 1, c: {x: 1}, d: 1, e: a}") | toJson }}',
    '{"a":1,"b":{"x":1},"c":{"x":1},"d":1,"e":[1]}',
  ],
  [
    '{{ mergeOverwrite (fromYaml "{a: 1, b: {x: 1}, c: {x: 1}, d: [1], e: {x: 1}, f: [1]}") (fromYaml "{a: {x: 1}, b: 1, c: {}, d: a, e: [1], f: {x: 1}}") | toJson }}',
    '{"a":{"x":1},"b":1,"c":{"x":1},"d":"a","e":[1],"f":{"x":1}}',
  ],
  [
    '{{ int "12" }} {{ int "1.0" }} {{ int "1.5" }} {{ int "010" }} {{ int 2.9 }} {{ int nil }} {{ int64 .Values.big }} {{ atoi "08" }} {{ float64 "1.5" }}',
    '12 1 0 8 2 0 10000000 8 1.5',
  ],
  [
    '{{ add 1 "2" 3.9 }} {{ add1 1 }} {{ sub 1 2 }} {{ mul 2 3 }} {{ div -7 2 }} {{ mod -7 2 }} {{ max 1 3 2 }} {{ min 2 1 }}',
    '6 2 -1 6 -3 -1 3 1',
  ],
  ['{{ div 1 0 }}'],
  [
    '{{ addf 0.1 0.2 }} {{ subf 1 0.9 }} {{ mulf 1.1 3 }} {{ mulf 1024 0.8 }} {{ divf 1 3 }} {{ divf 10 4 }} {{ maxf 1 1.5 }}',
    '0.3 0.1 3.3 819.2 0.3333333333333333 2.5 1.5',
  ],
  [
    '{{ divf 100 3 }} {{ divf 2 3 }} {{ subf 100.1 100 }} {{ mulf 4096 1048576 0.85 }} {{ mulf 0.07 100 }} {{ divf -1 7 3 }}',
    '33.333333333333336 0.6666666666666667 0.1 3.6507222016e+09 7 -0.0476190476190476',
  ],
  [
    '{{ floor 1.5 }} {{ ceil "1.5" }} {{ round 1.256 2 }} {{ until 2 }} {{ untilStep 5 0 -2 }} {{ seq 3 }} {{ seq 0 2 5 }} {{ seq 2 0 }}',
    '1 2 1.26 [0 1] [5 3 1] 1 2 3 0 2 4 2 1 0',
  ],
  [
    '{{ toJson .Values.map }} {{ toJson "<&>" }} {{ toRawJson "<" }} {{ toJson .Values.big }} {{ toJson nil }} {{ toPrettyJson (list dict .Values.map) }}',
    '{"a":1,"b":2} "\\u003c\\u0026\\u003e" "<" 10000000 null [\n  {},\n  {\n    "a": 1,\n    "b": 2\n  }\n]',
  ],
  [
    '{{ fromJson "{\\"a\\": [1, \\"\\\\/\\\\ud83d\\\\ude00\\"]}" }} {{ fromJsonArray "[1]" }} {{ fromYamlArray "- yes" }} {{ fromYaml "" }} {{ hasKey (fromYaml "a") "Error" }}',
    'map[a:[1 /😀]] [1] [true] map[] true',
  ],
  [
    '{{ toYaml nil }} {{ toYaml "a" }} {{ toYaml .Values.big }} {{ toYaml 1e-7 }} {{ toYaml list }} {{ toYaml dict }}',
    'null a 10000000 1e-07 [] {}',
  ],
  [
    '{{ toYaml (dict "a" (list (list 1 2) (dict "b" list "c" (dict "d" nil))) "e" .Values.list) }}',
    'a:\n- - 1\n  - 2\n- b: []\n  c:\n    d: null\ne:\n- a\n- b',
  ],
  ['{{ toYamlPretty (dict "a" (list (dict "b" (list 1 "yes")))) }}', 'a:\n  - b:\n      - 1\n      - "yes"'],
  [
    '{{ toYaml (list "" "yes" "1" "1:20" "2024-01-02" "~" "*" "a: b" "a #b" "-" "-a" " a" "it\'s" "\'a\'" "a\\tb" "é" "😀" "---") }}',
    "- \"\"\n- \"yes\"\n- \"1\"\n- \"1:20\"\n- \"2024-01-02\"\n- \"~\"\n- '*'\n- 'a: b'\n- 'a #b'\n- '-'\n- -a\n- ' a'\n- it's\n- '''a'''\n- \"a\\tb\"\n- é\n- \"\\U0001F600\"\n- '---'",
  ],
  [
    '{{ toYaml (dict "a" "x\\ny" "b" "x\\n" "c" "x\\n\\n" "d" " x\\n\\ny" "e" "x \\ny" "f" (list "x\\ny")) }}',
    'a: |-\n  x\n  y\nb: |\n  x\nc: |+\n  x\n\nd: |2-\n   x\n\n  y\ne: "x \\ny"\nf:\n- |-\n  x\n  y',
  ],
  [
    '{{ toYaml (dict "a10" 1 "a9" 1 "B" 1 "_" 1 "a" 1 "1" 1 "a-b" 1 "ab" 1 "a01" 1 "y" 1) }}',
    '_: 1\n"1": 1\nB: 1\na: 1\na-b: 1\na01: 1\na9: 1\na10: 1\nab: 1\n"y": 1',
  ],
  [
    '{{ $t := repeat 9 "long word " }}{{ toYaml (dict "a" (list (print $t "x") $t (print "\\t" (replace " " "  " $t)))) }}',
    'a:\n- long word long word long word long word long word long word long word long word\n  long word x\n- \'long word long word long word long word long word long word long word long word\n  long word \'\n- "\\tlong  word  long  word  long  word  long  word  long  word  long  word  long\n  \\ word  long  word  long  word  "',
  ],
  [
    '{{ b64enc "é" }} {{ b64dec "w6k=" }} {{ sha1sum "a" }} {{ sha256sum "a" | trunc 8 }} {{ sha512sum "a" | trunc 8 }} {{ adler32sum "a" }}',
    'w6k= é 86f7e437faa5a7fce15d1ddcb9eaeaea377667b8 ca978112 1f40fc92 6422626',
  ],
  [
    '{{ urlquery "a b/é*" }} {{ urlParse "https://u:p@example.com:8443/a?b=c#d" | toJson }}',
    'a+b%2F%C3%A9%2A {"fragment":"d","host":"example.com:8443","hostname":"example.com","opaque":"","path":"/a","query":"b=c","scheme":"https","userinfo":"u:p"}',
  ],
  [
    '{{ urlParse "https://u:p@example.com:8443/a?b=c#d" | urlJoin }} {{ urlJoin (dict "path" "/metrics") }} {{ urlJoin dict }}.',
    'https://u:p@example.com:8443/a?b=c#d /metrics .',
  ],
  [
    '{{ urlJoin (dict "host" "é [a]" "path" "a b?%*é:@" "query" "a b" "fragment" "#?(*) " "userinfo" "a@!:b:$") }}',
    '//a%40%21:b%3A$@%C3%A9%20[a]/a%20b%3F%25%2A%C3%A9:@?a b#%23?(*)%20',
  ],
  [
    '{{ range list (dict "scheme" "a") (dict "scheme" "a" "path" "b") (dict "path" "a:b") (dict "path" "*") (dict "scheme" "a" "opaque" "b c" "host" "d") }}{{ urlJoin . }} {{ end }}',
    'a: a://b ./a:b * a:b c ',
  ],
  ['{{ urlJoin (dict "host" 1) }}'],
  ['{{ lookup "v1" "Secret" "a" "b" }} {{ randAlphaNum 10 | len }} {{ randAlpha 4 | b64enc | len }}', 'map[] 10 8'],
  [
    '{{ with semver "v1.2-rc.1+x" }}{{ . }} {{ .Major }} {{ .Patch }} {{ .Prerelease }} {{ .Compare (semver "1.2.0") }}{{ end }}',
    '1.2.0-rc.1+x 1 0 rc.1 -1',
  ],
  [
    '{{ range list ">=1.20" ">=1.20-0" "<1.31.0-0" "^1.2-0" "*" }}{{ semverCompare . "v1.30.1-eks" }} {{ end }}',
    'false true true true false ',
  ],
  [
    '{{ range list "1.2" "~1.1" "^1" ">1.2" "<=1.2" "!=1.x" "1 - 1.2" "<1 || >= 1.2.3, <2" "=1.2.4" }}{{ semverCompare . "1.2.3" }} {{ end }}',
    'true false true false true false true true false ',
  ],
  [
    '{{ range list "^0.2" "^0.1.0" "^0" "~0" "^0.0.3" "0.X.X" ">0.2.3-2" }}{{ semverCompare . "0.2.3" }} {{ end }}{{ semverCompare ">1.0.0-a.9" "1.0.0-a.10" }}',
    'true false true true false true true true',
  ],
  ['{{ semverCompare ">1" "latest" }}'],
  ['{{ semverCompare "new" "1.0.0" }}'],
  ['{{ abbrev 5 "hello world" }} {{ abbrev 3 "hello" }} {{ abbrev 5 "hello" }}', 'he... hello hello'],
  [
    '{{ range list 0 4 5 10 12 99 }}{{ abbrevboth . 10 "abcdefghijklmno" }} {{ end }}{{ abbrevboth 1 6 "abcdefgh" }}',
    'abcdefg... abcdefg... ...fghi... ...ijklmno ...ijklmno ...ijklmno abcdefgh',
  ],
  [
    '{{ initials " first  try\\télan" }} {{ swapcase "This Is A.Test ß É" }} {{ hello }}',
    'ftÃ tHIS iS a.tEST ß é Hello!',
  ],
  [
    '{{ wrapWith 5 "|" "Hello World a b  abcdefghijkl" }} {{ wrapWith 0 "" "ab" }}',
    'Hello|World|a b |abcde|fghij|kl a\nb',
  ],
  [
    '{{ html "<a b=\\"c\\">&\'+" 1 2 }} {{ html nil }} {{ urlquery nil }}',
    '&lt;a b=&#34;c&#34;&gt;&amp;&#39;+1 2 &lt;no value&gt; %3Cno+value%3E',
  ],
  ['{{ js "a=<\'\\"\\\\\\u2028\\t é\\u00ad`" }}', 'a\\u003D\\u003C\\\'\\"\\\\\\u2028\\u0009 é\\u00AD`'],
  [
    '{{ range list "" "f" "fo" "foo" "foob" "foobé" }}{{ b32enc . }}:{{ b32enc . | b32dec }} {{ end }}',
    ': MY======:f MZXQ====:fo MZXW6===:foo MZXW6YQ=:foob MZXW6YWDVE======:foobé ',
  ],
  [
    '{{ add1f 0.1 }} {{ add1f "2" }} {{ biggest 1 "7" 3.5 }} {{ toDecimal "0777" }} {{ toDecimal 644 }} {{ toDecimal "-10" }} {{ toDecimal "8" }}',
    '1.1 3 7 511 420 -8 0',
  ],
  [
    '{{ chunk 2 (list 1 2 3) }} {{ mustChunk 3 (until 3) }} {{ chunk 2 list }} {{ chunk 1 .Values.list | typeOf }}',
    '[[1 2] [3]] [[0 1 2]] [] [][]interface {}',
  ],
  ['{{ chunk 0 (list 1) }}'],
  ['{{ call "a" }}'],
  ['{{ osExt "a/b.c" }} {{ osIsAbs "/a" }}', '.c true'],
  ['{{ range list "95" (int64 3600) "-5" "0" 95 1.5 "a" }}{{ duration . }} {{ end }}', '1m35s 1h0m0s -5s 0s 0s 0s 0s '],
  [
    '{{ range list "2h10m5s" "2400h" "9000h" "1h" "-1.5m" "1s" "25h" "x1h" "5" (int64 3000000000) 5 }}{{ durationRound . }} {{ end }}',
    '2h 3mo 1y 60m 1m 0s 1d 0s 0s 3s 0s ',
  ],
  [
    '{{ $_ := list (date_in_zone "2006" now "UTC") (htmlDateInZone now "UTC") (must_date_modify "1h" now) (encryptAES "k" "a" | decryptAES "k") }}',
    '',
  ],
  [
    '{{ toToml .Values }}',
    'big = 1e+07\nlist = ["a", "b"]\nname = "cart"\nport = 8080.0\nratio = 0.5\n\n[empty]\n\n[map]\n  a = 1.0\n  b = 2.0\n',
  ],
  [
    '{{ mustToToml (dict "a" (list (dict "s" (dict "q" 1) "m" (list (dict "r" true)) "z" nil) dict) "k y" (list 1 (dict "a" (dict "b" "\\n") "c" list))) }}',
    '"k y" = [1, {c = [], a = {b = "\\n"}}]\n\n[[a]]\n\n  [[a.m]]\n    r = true\n  [a.s]\n    q = 1\n\n[[a]]\n',
  ],
  [
    '{{ toToml "a" }} {{ toToml (list 1 2) }} {{ toToml (list dict) }} {{ toToml (dict "a" (list nil)) }}',
    '"a" [1, 2] toml: top-level values must be Go maps or structs toml: cannot encode array with nil element',
  ],
  ['{{ toToml nil }}'],
  ['{{ mustToToml (dict "a" (list nil)) }}'],
  [
    '{{ with fromToml "a = 1\\nb = 1.0\\n[c.d]\\ne = [\'x\', true]\\n[[f]]\\ng = 2" }}{{ . }} {{ typeOf .a }} {{ typeOf .b }}{{ end }} {{ fromToml "a =" | keys }}',
    'map[a:1 b:1 c:map[d:map[e:[x true]]] f:[map[g:2]]] int64 float64 [Error]',
  ],
]
