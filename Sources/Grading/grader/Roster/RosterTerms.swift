/// The words that rosters use. Translations are the terms that Moodle displays in Basque, Catalan, Chinese, Dutch,
/// French, Galician, German, Greek, Italian, Japanese, Korean, Portuguese, Romanian, Russian, Spanish, Swedish, Turkish
/// and Ukrainian. Each set holds keys, so case, accents and punctuation do not matter.
enum RosterTerms {
  // MARK: Headings of identity columns

  /// Identifiers that may be a learning system's own account number.
  static let account = keys("id, user id, canvas id, canvas user id, moodle id, identifier, roster identifier")
  static let studentNumber = keys(
    """
    sid, uid, student id, student number, student no, number, id number, sis id, sis user id, integration id,
    university id, matriculation number, registration number, roll number, roll no, org defined id, Matrikelnummer,
    Matrikelnr, Matrikel, matricola, matrícula, matricule, numéro étudiant, studentnummer, ID-Nummer, Número ID,
    Número de ID, ID zenbakia, Numéro d’identification, Codice identificativo, Nummer (ID), Număr ID, ID numarası,
    Número de identificação (ID), Αναγνωριστικός αριθμός, Индивидуальный номер, Індивідуальний номер, IDナンバ, 学籍番号,
    id 번호, 학번, 学号
    """)
  static let login = keys(
    """
    username, user, login, login id, sis login id, netid, account, github, github username, github login, github handle,
    Anmeldename, Benutzername, Nom d'usuari, Nombre de usuario, Nom d’utilisateur, Nome de usuario, Nome de utilizador,
    Gebruikersnaam, Användarnamn, Kullanıcı adı, Nume de utilizator, Логин, ユーザ名, 사용자 아이디, 用户名
    """)
  static let email = keys(
    """
    email, mail, email address, student email, E-Mail-Adresse, Adreça electrònica, Dirección de correo, E-mailadres,
    Helbide elektronikoa, Adresse de courriel, Enderezo de correo, Indirizzo email, Adresa de e-mail, E-postadress,
    E-posta adresi, Адрес электронной почты, Електронна пошта, メールアドレス, 이메일 주소, 电子邮件地址
    """)
  /// Full names, and words such as "Nom" that mean a first or a last name in some languages.
  static let name = keys(
    """
    name, student, full name, student name, sortable name, display name, Vollständiger Name, Nom, Nom complet, Nombre,
    Nombre completo, Nome, Nome completo, Izen osoa, Naam, Volledige naam, Nume complet, Namn, Fullständigt namn,
    Tam adı, Πλήρες όνομα, Полное имя, Повна назва, フルネーム, 氏名, 이름, 전체 이름, 全名, 姓名
    """)
  static let firstName = keys(
    """
    first name, first, given name, forename, Vorname, Prénom, Izena, Voornaam, Prenume, Förnamn, Adı,
    Μικρό/Βαπτιστικό όνομα, Имя, Ім'я, 名
    """)
  static let lastName = keys(
    """
    last name, last, surname, family name, Nachname, Familienname, Cognoms, Cognome, Apellido, Apellido(s), Apelido,
    Apelidos, Sobrenome, Abizena(k), Nom de famille, Achternaam, Nume de familie, Efternamn, Soyadı, Επίθετο, Фамилия,
    Прізвище, 姓, 성
    """)
  /// Gradescope's ID for a submission, or the name of a repository. The members of a team share it.
  static let submission = keys("submission id, student repository name, repository, repo")

  /// The columns that Canvas's importer does not take for assignments. It requires "Section".
  static let canvasIdentity = keys(
    "Student, LastName, FirstName, ID, SIS User ID, SIS Login ID, Integration ID, Root Account, Section")

  /// The labels of a row below the students.
  static let summary = keys("total, totals, grand total, sum, average, class average, mean, median, Summe, Gesamt")

  // MARK: Assignments

  /// The headings that name a row's assignment, in a table with one row per student and assignment.
  static let assignment = keys("assignment, assignment name, assignment title, assignment id, assessment, grade item")
  /// Headings that may also name a student's section or topic.
  static let possibleAssignment = keys("lab, task, homework, exercise, activity, item, project, problem set")
  /// The labels of a row that states each column's maximum. "Max" could be a student.
  static let maximumRow = outOf.union(maxGrade).subtracting(["max", "of"])

  // MARK: Groups

  static let team = keys(
    """
    group, group name, team, team name, Gruppe, Grup, Grupo, Groupe, Gruppo, Groep, Grupp, Taldea, Ομάδα, Група, Группа,
    グループ, 그룹, 小组
    """)
  /// Moodle's course groups. They are often tutorials, whose members do not share their work.
  static let courseGroups = keys(
    """
    groups, Gruppen, Grups, Grupos, Groupes, Gruppi, Groepen, Grupper, Gruplar, Grupuri, Taldeak, Ομάδες, Групи, Группы
    """)
  static let noTeam = keys(
    """
    0, tba, tbd, solo, self, alone, single, individual, unassigned, ungrouped, unknown, dropped, no group, no groups,
    no team, no partner, not assigned, Einzel, Einzelabgabe, allein,
    keine, keine Gruppe, ohne, aucun, aucun groupe, ninguno, sin grupo, nessuno, geen, Default group, Standard-Gruppe,
    Grup per defecte, Grupo predeterminado, Talde lehenetsia, Groupe par défaut, Gruppo di default, Standaard groep,
    Grupo predefinido, Grup implicit, Standardgrupp, Varsayılan grup, Προεπιλεγμένη ομάδα, Группа по умолчанию,
    Типова група, デフォルトグループ, 기본 모둠, 默认小组, Not a member of any group, Member of more than one group
    """)

  // MARK: Moodle's grading worksheet

  static let participant = keys(
    """
    Participant, Teilnehmer/in, Participante, Partaidea, Partecipante, Deelnemer, Deltagare, Katılımcı, Συμμετέχων,
    Участник, Учасник, 参加者, 참가자, 参与人
    """)
  static let grade = keys(
    """
    Grade, Bewertung, Qualificació, Calificación, Cualificación, Kalifikazioa, Note, Valutazione, Cijfer, Avaliação,
    Nota, Betyg, Not, Βαθμός, Оценка, Оцінка, 評点, 성적, 成绩
    """)
  static let maxGrade = keys(
    """
    Maximum grade, Max points, Bestwertung, Qualificació màxima, Calificación máxima, Cualificación máxima,
    Gehieneko kalifikazioa, Note maximale, Valutazione massima, Maximaal cijfer, Nota máxima, Maxbetyg, Enyüksek not,
    Μέγιστος Βαθμός, Максимальная оценка, Максимальна оцінка, 最大評点, 최대 성적, 最高分
    """)
  /// Headings that state a maximum only for the column before them.
  static let outOf = keys("out of, of, max, maximum, max score, points available, points possible")
  static let scale = keys(
    "Scale, Skala, Escala, Eskala, Barème, Scala, Schaal, Ölçek, Κλίμακα, Шкала, 評価尺度, 척도, 量表")
  static let status = keys("Status, Estat, Estado, Egoera, Statut, Stato, Durum, Κατάσταση, Статус, ステータス, 상태, 状态")
  static let noSubmission = keys(
    """
    No submission, Keine Abgabe, No s'ha tramès, Sin entrega, Sen entrega, Ez dago bidalketarik, Pas de travail remis,
    Nessuna consegna, Geen ingestuurde opdracht, Não submetido, Fără răspunsu, Ingen inlämning, Gönderim yok,
    Καμία υποβολή, Нет ответа на задание, Не здано, 提出なし, 제출이 없습니다, 没有作业
    """)

  // MARK: Lateness

  static let late = keys("late, lateness, overdue, tardy, delay, spät, verspätet, Verspätung, retard, retraso, ritardo")

  /// The length of a unit of time in seconds; nil if the word is not a unit.
  static func seconds(in unit: String) -> Double? { units.first { $0.words.contains(unit) }?.seconds }

  private static let units: [(seconds: Double, words: Set<String>)] = [
    (1, keys("s, sec, secs, second, seconds, Sekunde, Sekunden, segon, segons, seg, segs, segundo, segundos")),
    (1, keys("secondo, secondi, seconde, seconden, secunde, sn, δευτερόλεπτο, δευτερόλεπτα, сек, 秒, 초")),
    (60, keys("min, mins, minute, minutes, Minuten, minut, minuts, minuto, minutos, minutu, minuut, dk")),
    (60, keys("λεπτό, λεπτά, мин, хв, 分, 분, 分钟")),
    (
      3600,
      keys("h, hr, hrs, hour, hours, Stunde, Stunden, hora, horas, hores, ordu, heure, heures, ora, ore, uur, uren")
    ),
    (3600, keys("timme, timmar, saat, ώρα, ώρες, ч, час, година, години, 時間, 시, 시간, 小时")),
    (86_400, keys("d, day, days, Tag, Tage, dia, dias, dies, egun, jour, jours, giorno, giorni, dag, dagen, dagar")),
    (86_400, keys("zi, zile, gün, ημέρα, ημέρες, день, дн, днів, 日, 일, 天")),
    (604_800, keys("week, weeks")),
    (31_536_000, keys("year, years")),
  ]

  private static func keys(_ list: String) -> Set<String> { Set(list.split(separator: ",").map(\.key)) }
}
