/// Translates the conditions and assertions that are tested before a service starts
/// (systemd.unit(5)).
extension ServiceScript {
  /// A host whose worker is connected has already reached these targets.
  private static let bootTargets = Set(
    """
    basic sysinit local-fs remote-fs network network-online nss-lookup nss-user-lookup time-set \
    time-sync timers multi-user default
    """.words.map { $0 + ".target" })

  mutating func addConditions(of unit: inout UnitFile) throws {
    for keys in [UnitCondition.conditionKeys, UnitCondition.assertionKeys] {
      var required: [(test: String, text: String)] = []
      var alternatives = required
      for (key, value) in unit.list(of: keys) {
        let specifiers = Specifiers(unit.name, owner: owner)
        let condition: UnitCondition
        do {
          condition = try UnitCondition(key, value, specifiers, isOfUser: owner != nil)
        } catch {
          throw unit.refusal(key, error.reason)
        }
        use(condition.functions)
        if let program = condition.program {
          let missing = failure("\(key)= cannot be tested without \(program)")
          prepareOnce("command -v \(program) >/dev/null || \(missing)")
        }
        if let access = condition.access { requireAccess(access) }
        let entry = (condition.test, "\(key)=\((try? specifiers.literal(value)) ?? value)")
        if condition.isAlternative { alternatives.append(entry) } else { required.append(entry) }
      }
      for group in required.map({ [$0] }) + (alternatives.isEmpty ? [] : [alternatives]) {
        let message = group.map(\.text).joined(separator: " or ") + " is not met"
        let skips = keys == UnitCondition.conditionKeys
        if skips { functions.insert(.skip) }
        let otherwise = skips ? "_skip \(message.shellWord)" : failure(message)
        prepareOnce((group.map(\.test) + [otherwise]).joined(separator: " || "))
      }
    }
  }

  /// - Parameter arguments: an option for `ls`, followed by a path.
  mutating func requireAccess(_ arguments: String) {
    guard !runsAsManager else { return }
    use([.accessible])
    prepareOnce("_accessible \(arguments)")
  }

  mutating func addDependencies() throws {
    let after = Set(try units(unit.peekAll("After")))
    let control = owner == nil ? "systemctl" : "systemctl --user"
    for key in ["Requisite", "Requires", "BindsTo", "Wants"] {
      for name in try units(unit.list(key)) where !Self.bootTargets.contains(name) {
        // The job replaces the timer, which must stay stopped.
        if name.hasSuffix(".timer") { continue }
        guard key == "Requisite" || after.contains(name) else {
          throw unit.refusal(
            key,
            """
            a job cannot run \(name.cited) in parallel with its commands; if that unit should \
            run first, add it to After=
            """
          )
        }
        let start = "\(control) --no-ask-password start -- \(name.shellWord)"
        var tests = ["\(control) is-active --quiet -- \(name.shellWord)"]
        if key != "Requisite" { tests.append(start) }
        if key == "Wants" {
          tests = ["[ ! -d /run/systemd/system ]"] + tests + ["true"]
        } else {
          tests.append(failure("\(key)=\(name) is not active"))
        }
        prepareOnce(tests.joined(separator: " || "))
        if key != "Requisite", !runsAsManager {
          notes.append(
            """
            \(key)=: the user \(user) may not be permitted to start \(name.cited) if it is \
            inactive
            """)
        }
      }
    }
    // Units list targets such as shutdown.target here so that those targets stop them.
    if let name = try units(unit.list("Conflicts")).first(where: { !$0.hasSuffix(".target") }) {
      throw unit.refusal(
        "Conflicts", "a job cannot stop \(name.cited); stop it in ExecStartPre= instead")
    }
    for word in try unit.list("RequiresMountsFor").flatMap(UnitValue.words) {
      use([.requireMounts])
      prepareOnce("_require_mounts \(try specifiers.path(word.text).shellWord)")
    }
  }

  private func units(_ values: [String]) throws -> [String] {
    try values.flatMap(\.words).map(specifiers.literal)
  }

  private mutating func prepareOnce(_ line: String) {
    // The limit keeps the search short. A longer script is rejected for its size anyway.
    if !preparation.prefix(1_000).contains(line) { preparation.append(line) }
  }
}
