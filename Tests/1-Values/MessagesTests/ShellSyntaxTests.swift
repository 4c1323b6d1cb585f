import Messages
import Testing

@Suite struct ShellSyntaxTests {
  /// `«` and `»` enclose each command that writes into a pipe.
  @Test(arguments: [
    "«a» | «b 2>&1» |& c", "! «a»|b && «X=1 c <d» | # it's\n e", "«a \\\n b» \\\n | c",
    "«(«a» | b) 2>c» | d", "«{ a; «b» | c; }» | d", "«if «a» | b; then «c» | d; else e; fi» | f",
    "«for x in do done; do «a» | b; done» | c", "for x do «a» | b; done",
    "for ((i = 0; i < 1 | 2; i++)); do «a» | b; done", "«while a; do b; done <c» | d",
    "«case $x in (a|b) «c» | d;; e | f) ;& *) «g» | h; esac» | i", "f() { «a» | b; }",
    "function f { «a» | b; }", #"x="$(«a» | b)" y=`«c '\n'» | d` z=${z:-$(«e» | f)}"#,
    "«cat <<-'E' <<F» | b\n\tc | d '\n\tE\ne \\\nF\n| \"\nF\n«f» | g", "diff <(«a» | b) c",
    "«[[ a =~ (b|c) || d < e ]]» | f", "x=(a # it's\n b); «echo fi }» | c", "«time { a; }» | b",
    #"«echo $# ${#x} a#b $$» | b"#, "«é» | ü", #"«a "${x//$'\n'/|}"» | b"#, "eval 'a | b'",
  ])
  func findsTheWriters(marked: String) {
    var (text, starts, expected) = ("", [Int](), [Range<Int>]())
    for character in marked {
      switch character {
      case "«": starts.append(text.utf8.count)
      case "»": expected.append(starts.removeLast()..<text.utf8.count)
      default: text.append(character)
      }
    }
    let syntax = ShellSyntax(text)
    #expect(syntax.hasPipeline && syntax.writers == expected)
  }

  @Test(arguments: [
    "a || b", #"grep 'a|b' "c|d" e\|f $'\'|'"#, "a >| b", "a # | b", "echo $((1 | 2)) ${x#a|b}",
    "case a in b|c) ;; esac", "cat <<E\na | b\nE", "ls @(a|b)", "((a | b))", "eval a; b || c",
  ])
  func notEveryBarIsAPipe(command: String) { #expect(!ShellSyntax(command).hasPipeline) }

  @Test(arguments: [
    ("a; b", true), ("a\nb", true), ("a & b", true), ("(a; b)", true), ("x=$(a; b)", true),
    ("for x in a b; do c; done", true), ("a | b && c", true), (". ./a", true),
    ("eval \"$a\"", true),
    ("a", false), ("\n# a\n b;\n", false), ("a &", false), ("a && b ||\n c", false),
    ("cd a && b | c", false), ("a 2>&1 &>b", false), (#"psql -c 'a; b' "c; d" \;"#, false),
    ("cat <<E\na\nb\nE", false), ("ls . $(a)", false),
  ])
  func findsSeveralStatements(command: String, expected: Bool) {
    #expect(ShellSyntax(command).hasSeveralStatements == expected)
  }

  /// `»` marks the end of each such `cd`.
  @Test(arguments: [
    "cd a» && b; c", "a\ncd \"$b\" 2>c» &&\n d | e && f\ncd g»&& h", "cd a && b || c; d",
    "cd a || b && c; d", "cd a; b && c", "! cd a && b; c", "a && cd b && c; d", "cd a | b && c",
    "if cd a && b; then c; fi", "f() { cd a && b; }; f", "(cd a && b) || c", "cdx a && b; c",
  ])
  func findsTheChangesOfDirectoryThatNothingChecks(marked: String) {
    let parts = marked.split(separator: "»").map(String.init)
    let expected = parts.indices.dropLast().map { parts[...$0].joined().utf8.count }
    #expect(ShellSyntax(parts.joined()).uncheckedDirectoryChanges == expected)
  }

  @Test(arguments: [("a &", true), ("(a & b)", true), ("a && b 2>&1 &>c |& d '&'", false)])
  func findsBackgroundCommands(command: String, expected: Bool) {
    #expect(ShellSyntax(command).hasBackgroundCommand == expected)
  }

  @Test(arguments: [
    "a | b '", "a | b )", "if a | b", "| a", "coproc a | b", #"a | b "${x:-'}""#, #"`a \$b | c`"#,
    String(repeating: "$( ", count: 20_000) + "a | b",
  ])
  func unknownSyntaxIsNeverRewritten(command: String) {
    let syntax = ShellSyntax(command)
    #expect(syntax.writers.isEmpty && syntax.hasPipeline && syntax.hasSeveralStatements)
  }
}
