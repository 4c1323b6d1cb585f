import Messages
import StateMachine
import Units

/// Finds what an earlier release rejected in a manifest, although today's parser accepts it.
struct EarlierManifest {
  let version: UInt32

  /// Maps the key of each kind of object to the keys that each machine version added to it.
  private static let keys: [String: [UInt32: String]] = [
    "": [1: "name version description capabilities"],
    "capabilities": [1: "jobs events", 9: "routes"],
    "jobs": [1: "handlers"],
    "handlers": [
      1: """
      name handler schedule timezone enabled description timeout retries queue priority \
      concurrency config resources
      """, 6: "indexedLabels payloadSchema",
      9: """
      retry startWithin withoutContact labels retention command shell input environment directory \
      user waitForBackground atBoot placement isolation writablePaths secrets masking notify steps \
      childPolicy target concurrencyPerKey concurrencyPointer fairnessPointer fairnessWeight rate \
      pools totalTimeout progressTimeout finishWithin killGrace logs deduplication approval \
      schedules
      """, 10: "keepBackground successExitCodes launcher launcherOptions reuse", 11: "workspace",
    ],
    "resources": [
      1: "memoryBytes cpuMilliseconds processes openFiles fileBytes",
      9: "scratchBytes cpuPermille network strict",
    ],
    "indexedLabels": [6: "key pointer"],
    "retry": [
      9: """
      backoff delay maxDelay jitterPercent onLost multiplierPermille lostLimit finalExitCodes
      """
    ],
    "retention": [9: "keepLast completed failed cancelled"],
    "completed": [9: "age count bytes"],
    "placement": [9: "required preferred"],
    "secrets": [9: "name environment file descriptor"],
    "masking": [9: "defaults rules"],
    "notify": [
      9: "to on longerThan startWithin successWithin", 10: "remindEvery",
      11: "afterFailures once stoppedFor ignoreDisabled",
    ],
    "steps": [
      9: "name job needs payload",
      10: "command when allowFailure forEach parallel on timeout retries",
      11: """
      retryDelay condition undoes undoesNothing user environment secrets launcher launcherOptions
      """,
    ],
    "target": [
      9: "mode count wave wavePause stopAfter waitForHost seenWithin", 10: "wavePercent canary",
    ],
    "rate": [9: "permits period burst keyPointer"],
    "pools": [9: "pool units"],
    "logs": [9: "limitBytes overflow"],
    "deduplication": [9: "conflict keyPointer window"],
    "approval": [9: "by notSelf expiresAfter"],
    "schedules": [
      9: """
      name cron every anchorTime at timezone enabled startTime endTime maxRuns jitter spread \
      overlap bufferLimit lateness catchUp catchUpWindow catchUpLimit payload contentType \
      description labels calendars exclusions pauseOnFailure queue priority
      """
    ],
    "exclusions": [9: "cron span timezone note"],
    "events": [1: "listeners emitters"],
    "listeners": [
      1: """
      event handler name description timeout retries queue priority concurrency config resources
      """, 6: "indexedLabels",
      9: """
      filter coalesce reenter enabled retry startWithin withoutContact labels retention command \
      shell input environment directory user waitForBackground placement isolation writablePaths \
      secrets masking notify steps childPolicy target concurrencyPerKey concurrencyPointer \
      fairnessPointer fairnessWeight rate pools totalTimeout progressTimeout finishWithin \
      killGrace logs deduplication approval
      """, 10: "payloadSchema keepBackground successExitCodes launcher launcherOptions reuse",
      11: "workspace",
    ],
    "emitters": [1: "event description", 9: "schema retention owner"],
    "routes": [
      9: "name event description role key dedup secret signatureHeader",
      10: "signatureScheme timestampHeader headers",
    ],
    "dedup": [9: "by window"],
  ]

  private static let sizes = ["memoryBytes", "fileBytes"]

  func rejects(_ manifest: JSON) -> Bool { rejects(manifest, named: "") }

  private func rejects(_ value: JSON, named name: String) -> Bool {
    switch value {
    case .array(let items): return items.contains { rejects($0, named: name) }
    case .object(let members):
      let kind = ["failed", "cancelled"].contains(name) ? "completed" : name
      // The other objects hold the user's own values.
      guard var known = EarlierManifest.keys[kind]?.known(at: version) else { return false }
      if kind == "retention" { known.formUnion(["age", "count", "bytes"]) }
      return members.contains { member in
        !known.contains(member.key[...]) || rejects(member.value, of: member.key, in: kind)
          || rejects(member.value, named: member.key)
      }
    default: return false
    }
  }

  private func rejects(_ value: JSON, of key: String, in kind: String) -> Bool {
    guard !["config", "payload", "payloadSchema", "schema"].contains(key) else { return false }
    switch value {
    case .null: return version < 9
    case .number(let text): return version < 9 && text.utf8.contains(UInt8(ascii: "."))
    case .array(let items):
      return items.compactMap(\.text).contains { text in
        switch (kind, key) {
        case ("notify", "on"):
          version < 10 && ["output", "worker-lost", "worker_lost"].contains(text.lowercased())
        case ("dedup", "by"): version < 11 && text.utf8.starts(with: "headers.".utf8)
        default: false
        }
      }
    case .string(let text): return rejects(text, of: key, in: kind)
    default: return false
    }
  }

  private func rejects(_ text: String, of key: String, in kind: String) -> Bool {
    switch key {
    case "timeout": version < 3
    case "description":
      version < 3 && text.utf8.count > 255 && ["handlers", "listeners"].contains(kind)
    case "event": version < 10 && text.hasColon
    case "wave": version < 10
    case "signatureScheme": version < 11 && ["stripe", "slack", "svix"].contains(text)
    case "undoes": text == "all"
    default: version < 9 && EarlierManifest.sizes.contains(key)
    }
  }
}

extension [UInt32: String] {
  /// Returns the words that this machine version and the earlier ones added.
  func known(at version: UInt32) -> Set<Substring> {
    Set(filter { $0.key <= version }.values.flatMap { $0.split(separator: " ") })
  }

  /// Returns whether a later machine version added one of the words.
  func hasNewer(_ words: [String], than version: UInt32) -> Bool {
    guard !words.isEmpty else { return false }
    let newer = known(at: .max).subtracting(known(at: version))
    return words.contains { newer.contains($0[...]) }
  }
}

extension String {
  var hasColon: Bool { utf8.contains(UInt8(ascii: ":")) }
  var hasCapital: Bool { utf8.contains { (UInt8(ascii: "A")...UInt8(ascii: "Z")).contains($0) } }
}
