/** The part of {@code deploy/test.sh} that reads JUnit's reports, and the tests of that script. */
package dev.muster.runner;
