/**
 * A newcomer's first hour, on hosts that have systemd and sshd and no Muster: the manual's tutorial, and the commands
 * that install and upgrade over ssh. Needs the package of {@code deploy/dist/build.sh}. Start at {@code TutorialIT}.
 */
@NullMarked
package dev.muster.tutorial;

import org.jspecify.annotations.NullMarked;
