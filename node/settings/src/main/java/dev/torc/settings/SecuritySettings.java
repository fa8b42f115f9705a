package dev.torc.settings;

import static dev.torc.settings.Spec.notNeeded;
import static dev.torc.settings.Spec.own;
import static dev.torc.settings.Spec.used;

public final class SecuritySettings extends SettingGroup {
    private static final String[] WHO = {"no", "yes", "local"};

    public final TextSetting requirePass = text(
            used("requirepass", "Password of the default user; empty: none").asSensitive());
    public final TextSetting extraPassword =
            text(own("extra-password", "Second password that is accepted besides requirepass during a rotation")
                    .asSensitive());
    public final TextSetting directPasswords = text(own(
                    "direct-passwords",
                    "SHA-256 digests of passwords that replace the default user's own for clients that come without a proxy")
            .asSensitive());
    public final TextSetting adminPasswordFile = text(
            own(
                            "admin-password-file",
                            "File with the passwords, one per line, that the default user needs for administration; empty: none needed")
                    .asImmutable(),
            "",
            TextSetting.Rule.ANY);
    public final ChoiceSetting enableProtectedConfigs = choice(
            used(
                            "enable-protected-configs",
                            "Who may change protected settings at run time: no one, all, or local clients")
                    .asImmutable(),
            "no",
            WHO);
    public final BooleanSetting enableConfigRewrite = flag(
            own("enable-config-rewrite", "Allow CONFIG REWRITE; turn it off if another program generates the file")
                    .asImmutable(),
            true);
    public final ChoiceSetting enableDebugCommand =
            choice(used("enable-debug-command", "Who may use DEBUG").asImmutable(), "no", WHO);

    public final TextSetting aclFile = text(
            used("aclfile", "ACL file with one user per line; empty: users are in the main file")
                    .asImmutable(),
            "",
            TextSetting.Rule.ANY);
    public final NumberSetting aclLogMaxLength = longCount(used("acllog-max-len", "ACL LOG length"), 128);
    public final ChoiceSetting aclPubsubDefault = choice(
            used("acl-pubsub-default", "Default channel permissions for new users"),
            "resetchannels",
            "allchannels",
            "resetchannels");

    SecuritySettings() {
        super("Security");
        choice(
                notNeeded("enable-module-command", "Who may use MODULE; Torc loads no modules")
                        .asImmutable(),
                "no",
                WHO);
    }
}
