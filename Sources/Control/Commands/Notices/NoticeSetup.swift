internal import ArgumentParser
internal import Client
internal import Messages
internal import Units

enum NoticeSettingsOptions: FlagTable {
  static let type = MessageType(NoticeSettings.self)

  static let rows: [FlagRow] = [
    FlagRow(
      "smtp_url", "smtp", "The mail server: smtp://HOST[:PORT] with STARTTLS, or smtps://HOST.",
      valueName: "url"),
    FlagRow("sender", "from", "The address that mail comes from.", valueName: "address"),
    FlagRow(
      "mail_domain", "mail-domain", "The domain for recipients without one, such as root.",
      valueName: "domain"),
    FlagRow("smtp_user", "smtp-user", "The user at the mail server.", valueName: "name"),
    FlagRow(
      "smtp_password_secret", "smtp-password-secret", "The secret that has the user's password.",
      valueName: "secret"),
    FlagRow("allow_plaintext", "smtp-plaintext", "Whether mail goes without TLS; not with a user."),
    FlagRow(
      "trusted_certificates", "trust", "Authorities in PEM, to trust beside the system's.",
      valueName: "file", completion: .file()
    ) {
      let pem = try read($0[0], for: "--trust")
      return ["trusted_certificates": .text(String(decoding: pem, as: UTF8.self))]
    },
    FlagRow("proxy", "proxy", "A proxy for webhooks: http://HOST:PORT.", valueName: "url"),
    FlagRow(
      "console_url", "console-url", "Where people reach the console, for links.", valueName: "url"),
    FlagRow(
      "digest_window", "digest-window",
      "In a storm, a recipient gets one message in this time (default: 1m)."),
    FlagRow("timeout", "send-timeout", "How long one try may take (default: 30s)."),
    FlagRow(
      "heartbeat_url", "heartbeat-url", "A URL that the cluster requests for as long as it works.",
      valueName: "url"),
    FlagRow(
      "heartbeat_url_secret", "heartbeat-url-secret", "The secret that has the heartbeat URL.",
      valueName: "secret"),
    FlagRow(
      "heartbeat_interval", "heartbeat-interval", "How often the heartbeat is sent (default: 1m)."),
  ]

  static func read(_ path: String, for flag: String) throws(Problem) -> Bytes {
    do {
      return try SmallFile.read(path, limit: 64 << 10)
    } catch {
      throw Problem("\(flag): \(path) cannot be read: \(error)", status: .data)
    }
  }
}

struct NoticeSetup: ClusterCommand {
  static let configuration = CommandConfiguration(
    commandName: "setup",
    abstract: "Show or change the mail server, the allowed hosts and the heartbeat.",
    discussion: """
      Settings that are not given stay. An empty value, as in --proxy '', removes one.

      Examples:
        clusterctl notice setup --smtp smtp://localhost --from carillon@example.org
        clusterctl notice setup --smtp-user carillon --smtp-password-file password.txt
        clusterctl notice setup --allow hooks.slack.com
        clusterctl notice setup --mail-domain example.org
        clusterctl notice setup --heartbeat-url https://monitor.example.org/ping/carillon
      """, aliases: ["settings"])

  static let passwordSecret = "notices/smtp-password"

  @OptionGroup var global: GlobalOptions
  @OptionGroup var settings: FieldFlags<Updating<NoticeSettingsOptions>>
  @Option(
    help: ArgumentHelp(
      "Store the password in this file as the secret \(passwordSecret); - is standard input.",
      valueName: "file"), completion: .file())
  var smtpPasswordFile: String?
  @Option(
    help: ArgumentHelp(
      "Let webhooks reach HOST, HOST:PORT, *.DOMAIN or *; may be repeated.", valueName: "host"))
  var allow: [String] = []
  @Option(help: ArgumentHelp("Take back what --allow has added.", valueName: "host"))
  var disallow: [String] = []
  @Flag(help: "Check the settings, and change nothing.") var dryRun = false

  static func stored(on cluster: Cluster) async throws -> NoticeSettings {
    try await cluster.read(Methods.NoticeService.getNoticeSettings, GetNoticeSettingsRequest())
  }

  func run(on cluster: Cluster) async throws {
    let printer = Printer(format: cluster.output)
    let stored = try await NoticeSetup.stored(on: cluster)
    var request = try await request(changing: stored)
    guard !mask.isEmpty else { return printer.object(stored, name: "settings") { stored.lines } }
    let method = Methods.NoticeService.updateNoticeSettings
    if let smtpPasswordFile {
      let password = try NoticeSettingsOptions.read(smtpPasswordFile, for: "--smtp-password-file")
      // Settings that are refused must not replace the password in use.
      request.validateOnly = true
      let _: NoticeSettings = try await cluster.write(method, request)
      try await store(password, on: cluster)
    }
    request.validateOnly = dryRun
    let changed: NoticeSettings = try await cluster.write(method, request)
    printer.object(changed, name: "settings") {
      changed.lines + [
        dryRun ? "nothing was changed" : "saved; to try it: clusterctl notice test RECIPIENT"
      ]
    }
  }

  private var mask: [String] {
    settings.given.paths + (smtpPasswordFile == nil ? [] : ["smtp_password_secret"])
      + (allow.isEmpty && disallow.isEmpty ? [] : ["allowed_hosts"])
  }

  func request(changing stored: NoticeSettings) async throws -> UpdateNoticeSettingsRequest {
    var wanted: NoticeSettings = try await settings.given.message(FieldValues(of: stored))
    if smtpPasswordFile != nil {
      guard settings.given["smtp_password_secret"] == nil else {
        throw Problem(
          "give one of --smtp-password-file and --smtp-password-secret, not both", status: .usage)
      }
      wanted.smtpPasswordSecret = NoticeSetup.passwordSecret
    }
    for host in ChoiceText.split(disallow) {
      guard stored.allowedHosts.contains(host) else {
        throw Problem(
          "--disallow: '\(host)' is no entry of the allowed hosts",
          hint: "clusterctl notice setup lists them", status: .data)
      }
      wanted.allowedHosts.removeAll { $0 == host }
    }
    for host in ChoiceText.split(allow) where !wanted.allowedHosts.contains(host) {
      wanted.allowedHosts.append(host)
    }
    return UpdateNoticeSettingsRequest(
      settings: wanted, updateMask: mask, expectedVersion: stored.version)
  }

  private func store(_ password: Bytes, on cluster: Cluster) async throws {
    let secret = Secret(
      name: NoticeSetup.passwordSecret, description: "The password at the mail server.",
      value: password, noJobs: true)
    do {
      let _: Secret = try await cluster.write(
        Methods.SecretService.updateSecret,
        UpdateSecretRequest(secret: secret, updateMask: ["value"], validateOnly: dryRun))
    } catch let problem as Problem where problem.status == .missing {
      let _: Secret = try await cluster.write(
        Methods.SecretService.createSecret,
        CreateSecretRequest(secret: secret, validateOnly: dryRun))
    }
  }
}

extension NoticeSettings {
  fileprivate var lines: [String] {
    let authorities = UInt64(trustedCertificates.ranges(of: "-----BEGIN").count)
    let server = smtpUrl + (allowPlaintext ? ", without TLS" : "")
    return ["notification settings   version \(version)"]
      + FieldLine.all([
        "mail server": smtpUrl.isEmpty ? "none: mail waits" : server,
        "from": sender,
        "mail domain": mailDomain,
        "login": smtpUser.isEmpty ? "" : "\(smtpUser), with the secret \(smtpPasswordSecret)",
        "webhooks to": allowedHosts.isEmpty ? "no host" : allowedHosts.joined(separator: ", "),
        "proxy": proxy,
        "trusts": authorities == 0 ? "" : NumberText.count(authorities, "further certificate"),
        "links to": consoleUrl.isEmpty ? "the leader's console" : consoleUrl,
        "digest": digestWindow.map { DurationText.exact($0) } ?? "",
        "timeout": timeout.map { DurationText.exact($0) } ?? "",
        "heartbeat": heartbeatTarget.isEmpty
          ? ""
          : "\(heartbeatTarget), every \(DurationText.exact(heartbeatInterval ?? .minutes(1)))",
        "last beat": heartbeatTarget.isEmpty ? "" : heartbeatStatus,
      ])
  }

  private var heartbeatStatus: String {
    let success = heartbeatSuccessTime.map { "delivered at \(TimeText.utc($0))" }
    guard !heartbeatError.isEmpty else { return success ?? "not sent yet" }
    return "failed: \(heartbeatError)" + (success.map { "; last \($0)" } ?? "")
  }
}
