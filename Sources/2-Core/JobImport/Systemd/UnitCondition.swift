/// Converts a `Condition…=` or `Assert…=` setting of systemd.unit(5) to a shell test.
struct UnitCondition {
  private static let kinds = """
    PathExists PathExistsGlob PathIsDirectory PathIsSymbolicLink PathIsMountPoint PathIsReadWrite \
    DirectoryNotEmpty FileNotEmpty FileIsExecutable Host User ACPower Virtualization Capability \
    PathIsEncrypted NeedsUpdate FirstBoot Architecture Firmware KernelCommandLine KernelVersion Version \
    KernelModuleLoaded Credential Security Memory CPUFeature CPUs Environment Group OSRelease \
    ControlGroupController MemoryPressure CPUPressure IOPressure
    """.words
  static let conditionKeys = kinds.map { "Condition" + $0 }
  static let assertionKeys = kinds.map { "Assert" + $0 }
  static let keys = conditionKeys + assertionKeys

  /// The capability names, in numerical order.
  private static let capabilities = """
    CHOWN DAC_OVERRIDE DAC_READ_SEARCH FOWNER FSETID KILL SETGID SETUID SETPCAP LINUX_IMMUTABLE \
    NET_BIND_SERVICE NET_BROADCAST NET_ADMIN NET_RAW IPC_LOCK IPC_OWNER SYS_MODULE SYS_RAWIO SYS_CHROOT \
    SYS_PTRACE SYS_PACCT SYS_ADMIN SYS_BOOT SYS_NICE SYS_RESOURCE SYS_TIME SYS_TTY_CONFIG MKNOD LEASE \
    AUDIT_WRITE AUDIT_CONTROL SETFCAP MAC_OVERRIDE MAC_ADMIN SYSLOG WAKE_ALARM BLOCK_SUSPEND AUDIT_READ \
    PERFMON BPF CHECKPOINT_RESTORE
    """.words.map { "CAP_" + $0 }

  /// Whether the condition has the `|` prefix. Only one of the conditions with that prefix needs to
  /// hold.
  let isAlternative: Bool
  private(set) var test = ""
  private(set) var functions: [ShellFunction] = []
  /// A program that the host must have, because a negated test would pass without it.
  private(set) var program: String?
  /// The arguments of `ShellFunction.accessible`, for a job that cannot see all that root sees.
  private(set) var access: String?

  /// - Parameter isOfUser: whether the unit is a user unit (`systemctl --user`).
  init(_ key: String, _ value: String, _ specifiers: Specifiers, isOfUser: Bool)
    throws(Unimportable)
  {
    isAlternative = value.hasPrefix("|")
    let rest = String(value.dropFirst(isAlternative ? 1 : 0)).trimmed
    let isNegated = rest.hasPrefix("!")
    let argument = String(rest.dropFirst(isNegated ? 1 : 0)).trimmed
    let kind = String(key.dropFirst(key.hasPrefix("Assert") ? 6 : 9))
    if ["Path", "Directory", "File"].contains(where: kind.hasPrefix) {
      try testPath(kind, argument, specifiers)
    } else {
      try testHost(kind, argument, specifiers, isOfUser: isOfUser)
    }
    if isNegated { test = "! { \(test); }" }
  }

  private static var unsupported: Unimportable {
    Unimportable(
      """
      a job cannot evaluate this condition as systemd does; rewrite it as an ExecCondition= \
      command
      """)
  }

  private mutating func testPath(_ kind: String, _ text: String, _ specifiers: Specifiers)
    throws(Unimportable)
  {
    let path = try specifiers.path(text).shellWord
    access = "-Ld \(path)"
    switch kind {
    case "PathExists": test = "[ -e \(path) ]"
    case "PathIsDirectory": test = "[ -d \(path) ]"
    case "PathIsSymbolicLink": (test, access) = ("[ -L \(path) ]", "-d \(path)")
    case "FileNotEmpty": test = "{ [ -f \(path) ] && [ -s \(path) ]; }"
    case "FileIsExecutable":
      test = "[ -n \"$(find -L \(path) -maxdepth 0 -type f -perm /111 2>/dev/null)\" ]"
    case "PathIsMountPoint": (test, program) = ("mountpoint -q \(path)", "mountpoint")
    case "PathIsReadWrite":
      test = "findmnt -n -o OPTIONS -T \(path) | tail -n 1 | grep -q ^rw"
      program = "findmnt"
    case "DirectoryNotEmpty":
      (test, functions, access) = ("_has_files \(path)", [.hasFiles], "-A \(path)")
    case "PathExistsGlob" where !text.contains("{"):
      let folder = text.parts("/").prefix { !$0.contains(where: "*?[".contains) }
      access = "-A " + (try specifiers.expand(folder.joined(separator: "/") + "/").shellWord)
      (test, functions) = ("_matches_file \(path)", [.matchesFile])
    default: throw Self.unsupported
    }
  }

  private mutating func testHost(
    _ kind: String, _ text: String, _ specifiers: Specifiers, isOfUser: Bool
  ) throws(Unimportable) {
    let word = try specifiers.expand(text).shellWord
    switch (kind, UnitValue.boolean(text)) {
    case ("Host", _): (test, functions) = ("_is_host \(word)", [.isHost])
    case ("User", _) where !isOfUser:
      // The condition tests the service manager's user, not User=.
      test = ["root", "0", "@system"].contains(try specifiers.literal(text)) ? "true" : "false"
    case ("User", _) where text != "@system":
      test = "[ \"$(id -u\(text.number == nil ? "n" : ""))\" = \(word) ]"
    case ("ACPower", let wanted?):
      (test, functions) = (wanted ? "_on_ac_power" : "! _on_ac_power", [.onACPower])
    case ("Virtualization", let wanted) where text != "private-users":
      let detect = "systemd-detect-virt"
      program = detect
      test =
        switch (wanted, text) {
        case (true?, _): "\(detect) -q"
        case (false?, _): "! \(detect) -q"
        case (_, "container"): "\(detect) -qc"
        case (_, "vm"): "{ \(detect) -qv && ! \(detect) -qc; }"
        default: "[ \"$(\(detect))\" = \(word) ]"
        }
    case ("Capability", _):
      guard let number = Self.capabilities.firstIndex(of: text.uppercased()) else {
        throw Unimportable("unknown capability \(text.cited)")
      }
      (test, functions) = ("_has_capability \(number)", [.hasCapability])
    default: throw Self.unsupported
    }
  }
}
