import Messages
import Units

extension Job {
  /// What its page says about its process, its place, its protection and its notices.
  var launchFacts: [(String, HTML?)] {
    let variables = environment.map { "\($0.key)=\(Passwords.hiding($0.value, named: $0.key))" }
    let network = resources?.network == true ? "with" : "without"
    return [
      ("Command", Job.block(Passwords.hiding(inText: command))), ("Shell", .code(shell)),
      ("Standard input", Job.block(Passwords.hiding(inText: input))),
      ("Variables", Job.block(variables.joined(separator: "\n"))),
      ("User", .code(user)), ("Directory", .code(directory)),
      ("Background processes", waitForBackground ? "it waits for them" : nil),
      ("At boot", atBoot ? "on each host that may run it" : nil),
      ("Only on", .code(placement.orEmpty.required)),
      ("Preferably on", .code(placement.orEmpty.preferred)),
      ("Isolation", isolation == .sandbox ? "in a sandbox, \(network) the network" : nil),
      ("Writable", Job.list(writablePaths)), ("Secrets", Job.list(secrets.map(\.text))),
      ("Default masking", masking?.defaults == false ? "off" : nil),
      ("Also masked", Job.list(masking.orEmpty.rules)), ("Notices", notify.map(Job.notices)),
    ]
  }

  private static func notices(_ policy: NotifyPolicy) -> HTML {
    .line(
      list(policy.to), .text(policy.on.map(\.typedWord).joined(separator: ", ")),
      policy.longerThan.map { "may run \(HTML.span($0))" },
      policy.startWithin.map { "may wait \(HTML.span($0))" },
      policy.successWithin.map { "needs a success every \(HTML.span($0))" })
  }

  private static func block(_ text: String) -> HTML {
    text.isEmpty ? "" : #"<pre class="document">\#(text)</pre>"#
  }

  private static func list(_ texts: [String]) -> HTML {
    HTML(texts.map { .code($0) }, separator: ", ")
  }
}
