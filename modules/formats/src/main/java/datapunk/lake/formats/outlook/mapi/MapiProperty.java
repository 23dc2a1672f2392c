package datapunk.lake.formats.outlook.mapi;

/**
 * The properties that are read, with their numbers from MS-OXPROPS. A <em>named</em> property has its number within a
 * set, and each file gives it an ID of its own; see {@link PropertyNames}.
 */
public enum MapiProperty {
    // Any item
    MESSAGE_CLASS(0x001a),
    SUBJECT(0x0037),
    IMPORTANCE(0x0017),
    SENSITIVITY(0x0036),
    BODY(0x1000),
    RTF_BODY(0x1009),
    HTML_BODY(0x1013),
    DISPLAY_NAME(0x3001),
    CREATION_TIME(0x3007),
    MODIFICATION_TIME(0x3008),
    SEARCH_KEY(0x300b),
    INTERNET_CODE_PAGE(0x3fde),
    LOCALE(0x3ff1),
    CODE_PAGE(0x3ffd),

    // The mailbox and its folders
    TOP_FOLDER(0x35e0),
    WASTEBASKET(0x35e3),
    CONTENT_COUNT(0x3602),

    // Emails
    SUBMIT_TIME(0x0039),
    DELIVERY_TIME(0x0e06),
    TRANSPORT_HEADERS(0x007d),
    MESSAGE_ID(0x1035),
    REFERENCES(0x1039),
    IN_REPLY_TO(0x1042),
    FLAG_STATUS(0x1090),
    AUTHOR_NAME(0x0042),
    AUTHOR_ADDRESS(0x0065),
    AUTHOR_SMTP_ADDRESS(0x5d02),
    SENDER_NAME(0x0c1a),
    SENDER_ADDRESS(0x0c1f),
    SENDER_SMTP_ADDRESS(0x5d01),
    DISPLAY_TO(0x0e04),
    DISPLAY_CC(0x0e03),
    DISPLAY_BCC(0x0e02),
    REPORT_TEXT(0x1001),

    // Recipients
    RECIPIENT_TYPE(0x0c15),
    RECIPIENT_ADDRESS(0x3003),
    RECIPIENT_SMTP_ADDRESS(0x39fe),

    // Attachments
    ATTACHMENT_DATA(0x3701),
    ATTACHMENT_SHORT_NAME(0x3704),
    ATTACHMENT_METHOD(0x3705),
    ATTACHMENT_NAME(0x3707),
    ATTACHMENT_MEDIA_TYPE(0x370e),
    ATTACHMENT_CONTENT_ID(0x3712),
    ATTACHMENT_LOCATION(0x3713),
    EXCEPTION_START(0x7ffb),

    // Appointments
    RANGE_START(0x0060),
    RANGE_END(0x0061),
    GLOBAL_OBJECT_ID(Sets.MEETING, 0x0003),
    SEQUENCE(Sets.APPOINTMENT, 0x8201),
    BUSY_STATUS(Sets.APPOINTMENT, 0x8205),
    LOCATION(Sets.APPOINTMENT, 0x8208),
    START(Sets.APPOINTMENT, 0x820d),
    END(Sets.APPOINTMENT, 0x820e),
    ALL_DAY(Sets.APPOINTMENT, 0x8215),
    RECURRENCE(Sets.APPOINTMENT, 0x8216),
    MEETING_STATE(Sets.APPOINTMENT, 0x8217),
    RECURRENCE_DESCRIPTION(Sets.APPOINTMENT, 0x8232),
    ZONE_RULES(Sets.APPOINTMENT, 0x8233),
    START_ZONE(Sets.APPOINTMENT, 0x825e),
    RECURRENCE_ZONE(Sets.APPOINTMENT, 0x8260),

    // Tasks
    TASK_STATUS(Sets.TASK, 0x8101),
    TASK_START(Sets.TASK, 0x8104),
    TASK_DUE(Sets.TASK, 0x8105),
    TASK_COMPLETED(Sets.TASK, 0x810f),
    TASK_RECURRENCE(Sets.TASK, 0x8116),

    // Contacts
    SURNAME(0x3a11),
    GIVEN_NAME(0x3a06),
    MIDDLE_NAME(0x3a44),
    NAME_PREFIX(0x3a45),
    NAME_SUFFIX(0x3a05),
    NICKNAME(0x3a4f),
    COMPANY(0x3a16),
    DEPARTMENT(0x3a18),
    JOB_TITLE(0x3a17),
    PROFESSION(0x3a46),
    SPOUSE(0x3a48),
    PERSONAL_PAGE(0x3a50),
    BUSINESS_PAGE(0x3a51),
    BIRTHDAY(0x3a42),
    ANNIVERSARY(0x3a41),
    LOCAL_BIRTHDAY(Sets.ADDRESS, 0x80de),
    LOCAL_ANNIVERSARY(Sets.ADDRESS, 0x80df),
    CHAT_ADDRESS(Sets.ADDRESS, 0x8062),
    EMAIL_1(Sets.ADDRESS, 0x8083),
    EMAIL_1_SHOWN(Sets.ADDRESS, 0x8084),
    EMAIL_2(Sets.ADDRESS, 0x8093),
    EMAIL_2_SHOWN(Sets.ADDRESS, 0x8094),
    EMAIL_3(Sets.ADDRESS, 0x80a3),
    EMAIL_3_SHOWN(Sets.ADDRESS, 0x80a4),
    WORK_PHONE(0x3a08),
    WORK_PHONE_2(0x3a1b),
    HOME_PHONE(0x3a09),
    HOME_PHONE_2(0x3a2f),
    MOBILE_PHONE(0x3a1c),
    OTHER_PHONE(0x3a1f),
    PRIMARY_PHONE(0x3a1a),
    CAR_PHONE(0x3a1e),
    COMPANY_PHONE(0x3a57),
    PAGER(0x3a21),
    WORK_FAX(0x3a24),
    HOME_FAX(0x3a25),
    HOME_BOX(0x3a5e),
    HOME_STREET(0x3a5d),
    HOME_CITY(0x3a59),
    HOME_STATE(0x3a5c),
    HOME_POSTCODE(0x3a5b),
    HOME_COUNTRY(0x3a5a),
    WORK_BOX(Sets.ADDRESS, 0x804a),
    WORK_STREET(Sets.ADDRESS, 0x8045),
    WORK_CITY(Sets.ADDRESS, 0x8046),
    WORK_STATE(Sets.ADDRESS, 0x8047),
    WORK_POSTCODE(Sets.ADDRESS, 0x8048),
    WORK_COUNTRY(Sets.ADDRESS, 0x8049),
    OTHER_BOX(0x3a64),
    OTHER_STREET(0x3a63),
    OTHER_CITY(0x3a5f),
    OTHER_STATE(0x3a62),
    OTHER_POSTCODE(0x3a61),
    OTHER_COUNTRY(0x3a60);

    /** The first four bytes of each set's GUID, which tell them apart. */
    private static final class Sets {
        static final int APPOINTMENT = 0x00062002;
        static final int TASK = 0x00062003;
        static final int ADDRESS = 0x00062004;
        static final int MEETING = 0x6ed8da90;
    }

    private final int set;
    private final int number;

    MapiProperty(int id) {
        this(0, id);
    }

    MapiProperty(int set, int number) {
        this.set = set;
        this.number = number;
    }

    /** Its set, or 0 unless it is named. */
    public int set() {
        return set;
    }

    /** Its number within its set, or else its ID. */
    public int number() {
        return number;
    }
}
