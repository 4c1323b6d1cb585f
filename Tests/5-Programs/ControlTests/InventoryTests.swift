import ArgumentParser
import Messages
import Testing
import Units
import YAML

@testable import Control

@Suite struct InventoryTests {
  private func lines(_ inventory: AnsibleInventory) -> [String] {
    inventory.hosts.map { name, labels, options in
      ([name] + labels.map(\.key).filter { $0 != "group.all" }
        + options.map { "\($0.key)=\($0.value)" }).joined(separator: " ")
    }
  }

  @Test func outputOfAnsibleBecomesHosts() throws {
    let tests = #filePath.split(separator: "/").dropLast(3).joined(separator: "/")
    let text = try HostFile.text("/\(tests)/InteropTests/launchers/ansible/list.json")
    let inventory = try AnsibleInventory(text, file: "f")
    let expected = [
      "db1 group.DB_servers group.production host=2001:db8::1 port=22 user=deploy become=postgres "
        + "jump=admin@gate.example.com:2200",
      "lone.example.com user=deploy",
      "web1 group.production group.web port=2222 user=deploy",
      "web2 group.production group.web port=2222 user=deploy",
      "web3 group.production group.web host=192.0.2.3 port=2222 user=deploy become=root",
    ]
    #expect(lines(inventory) == expected)
    let warnings = inventory.warnings.joined(separator: "\n")
    for host in ["windows", "template", "option", "shell", "proxy", "su"] {
      #expect(warnings.contains("\(host): skipped"))
    }
    #expect(warnings.contains("db1: ansible_password is not") && !warnings.contains("hunter2"))
  }

  @Test(arguments: [
    ("-J gate", ["h jump=gate"]), ("-oProxyJump='u@[::1]:22' -C", ["h jump=u@[::1]:22"]),
    ("-o ProxyCommand='ssh -W %h:%p -q u@gate' -o ForwardAgent=yes", ["h jump=u@gate"]),
    ("-o StrictHostKeyChecking=no", ["h"]), ("-o ProxyJump=none", ["h jump="]), ("-J a,b", []),
    ("-J -v", []), ("-J $(id)", []), ("-F config", []), ("-o Port=2", []), ("-J {{ gate }}", []),
    ("-o ProxyCommand='ssh -p 2 -l u -W %h:%p gate'", ["h jump=u@gate:2"]),
    ("-o ProxyCommand='ssh -i key -o BatchMode=yes -qW [%h]:%p gate' -i key", ["h jump=gate"]),
    ("-o 'ProxyJump gate'", ["h jump=gate"]), ("-o 'HostName other'", []), ("-o 'ProxyJump=a", []),
    ("-o ProxyCommand='ssh -o HostName=other -W %h:%p gate'", []), ("-l root", []), ("other", []),
    ("-o ProxyCommand='ssh -J first -W %h:%p gate'", []),
    ("-o ProxyCommand='ssh -W a:22 gate'", []),
    ("-o ProxyCommand='ssh -W %h:%p gate;id'", []), ("-o ProxyCommand='tsh -W %h:%p gate'", []),
  ])
  func onlyAJumpHostIsTakenFromArguments(arguments: String, expected: [String]) throws {
    let text = #"{"_meta":{"hostvars":{"h":{"ansible_ssh_extra_args":"\#(arguments)"}}}}"#
    #expect(lines(try AnsibleInventory(Bytes(text.utf8), file: "f")) == expected)
  }

  @Test(arguments: [
    ("", ["h become=ops"]), (#""ansible_become":true"#, ["h become=ops"]),
    (#""ansible_become":false"#, ["h become="]),
    (#""ansible_become_user":"app""#, ["h become=app"]),
    (#""ansible_become_method":"su""#, []), (#""ansible_become_exe":"doas""#, []),
    (#""ansible_become_flags":"-i""#, []),
    (#""ansible_become_flags":"-H -S -n""#, ["h become=ops"]),
    (#""ansible_become":false,"ansible_become_flags":"-i""#, ["h become="]),
    (#""ansible_user":"{{ me }}""#, ["h become=ops"]),
  ])
  func hostVariablesOverrideTheDefaultBecomeUser(variables: String, expected: [String]) throws {
    let text = #"{"_meta":{"hostvars":{"h":{\#(variables)}}}}"#
    let inventory = try AnsibleInventory(Bytes(text.utf8), file: "f") { _, _ in "ops" }
    #expect(lines(inventory) == expected)
  }

  @Test(arguments: [
    (
      #""ansible_connection":"paramiko","ansible_paramiko_proxy_command":"ssh -W %h:%p g""#,
      ["h jump=g"]
    ),
    (#""ansible_connection":"paramiko","ansible_paramiko_port":2,"ansible_port":3"#, ["h port=2"]),
    (#""ansible_connection":"ssh","ansible_paramiko_host":"other""#, ["h"]),
    (#""ansible_paramiko_host":"other""#, []), (#""ansible_ssh_executable":"tsh""#, []),
    (#""ansible_user":"{{ me }}""#, []), (#""ansible_port":Infinity"#, []),
    (#""ansible_port":0"#, []),
    (#""a":[NaN,-Infinity,-1],"b":"\"[","ansible_user":"NaN""#, ["h user=NaN"]),
    (#""a":"# + String(repeating: "[", count: 99) + String(repeating: "]", count: 99), ["h"]),
  ])
  func settingIsHonouredOrSkipsOnlyItsHost(variables: String, expected: [String]) throws {
    let text = #"{"_meta":{"hostvars":{"h":{\#(variables)},"z":{}}}}"#
    let inventory = try AnsibleInventory(Bytes(text.utf8), file: "f")
    #expect(lines(inventory) == expected + ["z"])
    #expect(inventory.warnings.count == 1 - expected.count && inventory.names == ["h", "z"])
  }

  @Test func unusableNamesDoNotStopTheImport() throws {
    let longest = String(repeating: "g", count: 57)
    let text =
      #"{"_meta":{"hostvars":{}},"\#(longest)":{"hosts":["h","_x"]},"\#(longest)g":{"hosts":["h"]}}"#
    let inventory = try AnsibleInventory(Bytes(text.utf8), file: "f")
    #expect(lines(inventory) == ["h group.\(longest)"] && inventory.warnings.count == 2)
  }

  @Test func hostWithoutVariablesIsFoundInCircularGroups() throws {
    let text =
      #"{"_meta":{"hostvars":{}},"a":{"hosts":["h"],"children":["b"]},"b":{"children":["a"]}}"#
    #expect(lines(try AnsibleInventory(Bytes(text.utf8), file: "f")) == ["h group.a group.b"])
  }

  @Test(arguments: [
    "", "h ansible_password=hunter2", #"{"ansible_password":"hunter2""#, "[]",
    #"{"_meta":{"hostvars":{}},"all":{"vars":{"ansible_password":"hunter2"}}}"#,
  ])
  func otherFormatsAreRejectedWithoutQuotingThem(text: String) {
    let problem = #expect(throws: Problem.self) {
      try AnsibleInventory(Bytes(text.utf8), file: "f")
    }
    #expect(problem?.text.contains("hunter2") == false)
  }

  @Test func exportAppliesAgainAndFlagsChangeOnlyWhatTheyName() throws {
    let host = try HostFlags.parse([
      "--label=a=no", "--label=b=010", "--with=port=22", "--with=host_key=k A==", "--workers=gate",
      "--allow-user=app", "--allow-user=*",
    ]).applied(to: AddHostRequest(host: "1.10"))
    let tree = JSON.object([.init("hosts", .array([HostFile.entry(host)]))])
    for text in [tree.encoded, YAMLText.lines(tree).joined(separator: "\r\n")] {
      #expect(try HostFile.hosts(in: Bytes(text.utf8), file: "-") == [host])
    }
    let changed = try HostFlags.parse([
      "--label=a=", "--with=port=2", "--secret=s", "--disallow-user=*", "--allow-user=app",
      "--allow-user=db",
    ]).applied(
      to: host)
    let expected = [
      "labels.a: no -> (removed)", "options.port: 22 -> 2", "secret: s", "users: app, * -> app, db",
    ]
    #expect(HostFile.changes(from: host, to: changed) == expected)
  }

  @Test(
    arguments: [
      ([], []), (["--team=web"], []), (["--team=db", "--team=app"], ["teams: web -> app, db"]),
      (["--shared"], ["shared: true", "teams: web -> (removed)"]),
      (["--no-team"], ["teams: web -> (removed)"]),
    ] as [([String], [String])])
  func flagsReplaceTheTeamsAndTheExportKeepsThem(flags: [String], expected: [String]) throws {
    let old = try HostFlags.parse(["--team=web"]).applied(to: AddHostRequest(host: "h"))
    let new = try HostFlags.parse(flags).applied(to: old)
    #expect(HostFile.changes(from: old, to: new) == expected)
    let text = JSON.array([HostFile.entry(new)]).encoded
    let read = try HostFile.hosts(in: Bytes(text.utf8), file: "-").map { $0.owners ?? HostOwners() }
    #expect(read == [new.owners ?? HostOwners()])
  }

  @Test(arguments: [("", 0), (", teams: []", 1), (", shared: no", 1), (", teams: [web]", 0)])
  func fileChangesTheTeamsOnlyIfItNamesThem(keys: String, changes: Int) throws {
    let text = Bytes("hosts: [{name: h}, {name: new\(keys)}]".utf8)
    var hosts = try HostFile.hosts(in: text, file: "f.yaml")
    hosts[0].owners = HostOwners(teams: ["web"])
    #expect(HostFile.changes(from: hosts[0], to: hosts[1]).count == changes)
  }

  @Test(arguments: ["name: a", "secret: s", "{name: b, secrets: s}", "{name: b, labels: [x]}"])
  func mistakeInAFileNamesItsLine(entry: String) {
    let text = Bytes("hosts:\n- name: a\n- \(entry)\n".utf8)
    let problem = #expect(throws: Problem.self) { try HostFile.hosts(in: text, file: "f.yaml") }
    #expect(problem?.message.hasPrefix("f.yaml, line 3: ") == true)
  }
}
