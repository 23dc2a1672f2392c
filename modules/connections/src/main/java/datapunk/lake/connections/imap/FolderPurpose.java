package datapunk.lake.connections.imap;

import datapunk.lake.bus.connections.FolderCount.Reason;
import java.text.Normalizer;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What a special folder is for. A server tells by an attribute (RFC 6154 and 8457). Without one, only the name does,
 * which mail programs and providers choose in their user's language.
 */
enum FolderPurpose {
    SENT("\\Sent", "Sent", """
        sent, sent items, sent mail, sent messages, sent-mail,
        gesendet, gesendete elemente, gesendete objekte, gesendete nachrichten,
        envoyés, éléments envoyés, messages envoyés,
        enviados, enviadas, elementos enviados, itens enviados, mensagens enviadas,
        inviata, inviati, posta inviata, elementi inviati,
        verzonden, verzonden items,
        skickat, skickade, sendt, sendt post, sendte elementer, lähetetyt,
        wysłane, elementy wysłane, odeslané, odeslaná pošta, elküldött, elküldött elemek,
        gönderilenler, gönderilmiş öğeler, отправленные, надіслані,
        送信済み, 送信済みアイテム, 送信済みメール, 已发送, 已发送邮件, 寄件備份, 보낸 편지함, 보낸편지함"""),
    DRAFTS("\\Drafts", "Drafts", """
        draft, drafts, entwürfe, brouillons, borradores, rascunhos, bozze, concepten,
        utkast, kladder, luonnokset, kopie robocze, wersje robocze, koncepty, piszkozatok,
        taslaklar, черновики, чернетки, 下書き, 草稿, 草稿箱, 임시 보관함, 임시보관함"""),
    SPAM("\\Junk", "Spam", """
        spam, junk, junk email, junk e-mail, junk mail, bulk mail,
        spamverdacht, junk-e-mail, courrier indésirable, indésirables, pourriel,
        correo no deseado, lixo eletrônico, lixo eletrónico, posta indesiderata, ongewenste e-mail,
        skräppost, uønsket mail, uønsket post, søppelpost, roskaposti,
        wiadomości-śmieci, nevyžádaná pošta, levélszemét,
        gereksiz e-posta, istenmeyen e-posta, спам, нежелательная почта,
        迷惑メール, 垃圾邮件, 垃圾郵件, 정크 메일, 스팸메일함"""),
    TRASH("\\Trash", "Trash", """
        trash, bin, deleted, deleted items, deleted messages,
        papierkorb, gelöscht, gelöschte elemente, gelöschte objekte, corbeille, éléments supprimés,
        papelera, elementos eliminados, lixeira, itens excluídos, itens eliminados,
        cestino, posta eliminata, elementi eliminati, prullenbak, verwijderde items,
        papperskorg, papperskorgen, borttaget, borttagna objekt, papirkurv, slettet post, slettede elementer,
        roskakori, poistetut, kosz, elementy usunięte, koš, odstraněná pošta, törölt elemek,
        çöp kutusu, silinmiş öğeler, корзина, удаленные, удалённые, кошик, видалені,
        ゴミ箱, 削除済みアイテム, 已删除, 已删除邮件, 刪除的郵件, 지운 편지함, 휴지통"""),
    STARRED("\\Flagged", "Starred", ""),
    IMPORTANT("\\Important", "Important", ""),
    ALL("\\All", "", "");

    private final String attribute;
    private final String label;

    @SuppressWarnings("ImmutableEnumChecker") // The set is unmodifiable.
    private final Set<String> names;

    FolderPurpose(String attribute, String label, String names) {
        this.attribute = attribute;
        this.label = label;
        this.names = Stream.of(names.split(",", -1))
                .map(FolderPurpose::normalize)
                .filter(name -> !name.isEmpty())
                .collect(Collectors.toUnmodifiableSet());
    }

    static Optional<FolderPurpose> findByAttribute(String... attributes) {
        return Stream.of(values())
                .filter(purpose -> Stream.of(attributes).anyMatch(purpose.attribute::equalsIgnoreCase))
                .findFirst();
    }

    static Optional<FolderPurpose> findByName(String name) {
        String normalized = normalize(name);
        return Stream.of(values())
                .filter(purpose -> purpose.names.contains(normalized))
                .findFirst();
    }

    /** The Turkish capital İ becomes an i with a second dot. */
    private static String normalize(String name) {
        return Normalizer.normalize(name.strip(), Normalizer.Form.NFKC)
                .toLowerCase(Locale.ROOT)
                .replace("i\u0307", "i");
    }

    /** Returns the label that Takeout gives to such emails. */
    String label() {
        return label;
    }

    /** Returns why such a folder is not synced unless the user chooses it. */
    Optional<Reason> findOmission() {
        return switch (this) {
            case DRAFTS -> Optional.of(Reason.DRAFT);
            case SPAM -> Optional.of(Reason.SPAM);
            case TRASH -> Optional.of(Reason.TRASH);
            case SENT, STARRED, IMPORTANT, ALL -> Optional.empty();
        };
    }
}
